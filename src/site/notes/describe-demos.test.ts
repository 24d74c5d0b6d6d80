import { expect, test } from 'vitest';
import { describeDemos } from './describe-demos.ts';

test('says nothing about an example that readers can use as it is', () => {
  expect(describeDemos('<Example name="pause-on-429" />')).toBe('');
});

test('mentions only the scaffolding that an example shows', () => {
  expect(describeDemos('<Example name="fix-rate-limit-first" />')).toBe(
    'The demo runs twice, without the fix and then with it.',
  );
});
