import { expect, test } from 'vitest';
import { encodeLink, readFragment } from './link.ts';

test('reads the first link format, even with punctuation after it', () => {
  expect(readFragment('3.level-2.priority_2a10._end).')).toEqual({ tab: 'level-2', linked: 'priority*10' });
});

test.each(['', 'a × 0.5 % 1_000 ? b : c._end', '−'.repeat(500)])('carries any formula (%#)', (linked) => {
  expect(readFragment(encodeLink('level-1', linked))).toEqual({ tab: 'level-1', linked });
});

test.each([
  ['cut short', '3.level-2.prio'],
  ['name a level', encodeLink('level-9', '1')],
  ['500 characters', encodeLink('level-1', '1'.repeat(501))],
])('refuses a bad link with the words “%s”', (reason, fragment) => {
  expect(readFragment(fragment).problem).toContain(reason);
  expect(readFragment(fragment).linked).toBeUndefined();
});

test.each(['.', ')', '),', '%29', '%2529', '_', '-', '?utm_source=chat', '&fbclid=1'])(
  'opens a tab whose anchor is followed by “%s”',
  (ending) => {
    for (const tab of ['level-4', 'your-own']) expect(readFragment(tab + ending)).toEqual({ tab });
  },
);

test.each(['_top', 'level-40', 'level-4-notes'])('takes “%s” for another anchor', (fragment) => {
  expect(readFragment(fragment)).toBeUndefined();
});
