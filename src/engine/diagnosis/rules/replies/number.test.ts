import { expect, test } from 'vitest';
import { delayedScore, prioritizedScore } from '#engine/queue/scores.ts';
import { readingsOf, describeNumber } from './number.ts';

const NOW = Date.UTC(2026, 10, 30);

test.each([
  [NOW / 1000, ['seconds']],
  [NOW / 1000 + 0.5, ['seconds']],
  [NOW, ['milliseconds', 'prioritized']],
  [NOW * 1000, ['microseconds', 'prioritized']],
  [delayedScore(NOW, undefined), ['delayed', 'prioritized']],
  [prioritizedScore(1, 17), ['prioritized']],
  [prioritizedScore(397, 12), ['milliseconds', 'prioritized']],
  [5, []],
  [-1, []],
])('reads %d as %j, most likely first', (number, meanings) => {
  expect(readingsOf(number, NOW).map(({ meaning }) => meaning)).toEqual(meanings);
});

test('describes the most likely reading', () => {
  expect(describeNumber(prioritizedScore(1, 17), NOW)).toBe(
    '4294967313 is a prioritized job’s score: priority 1, arrival number 17.',
  );
  expect(describeNumber(5, NOW)).toMatch(/^5 doesn’t look like /);
});
