import { expect, test } from 'vitest';
import { findVersionMentions } from './versions.ts';

test('finds outdated versions in prose and links, but not inside longer numbers', () => {
  const text = 'See bullmq 6.7.0.\n16.7.0\n/blob/v6.7.0/src';
  expect(findVersionMentions('a', text, '6.7.0', '6.8.0').map(({ where }) => where)).toEqual(['a:1', 'a:3']);
  expect(findVersionMentions('a', text, '6.7.0', '6.7.0')).toEqual([]);
});
