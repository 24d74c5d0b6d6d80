import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { labelScores, widthOf } from './score-labels.ts';

const write = (scores, room) => labelScores(scores, room).labels.map(({ lead = 'score', value }) => `${lead} ${value}`);

test.each([35, 87])('keeps the last digit of a long score in %i px', (room) => {
  expect(write([1e10 + 3, 2e10 - 4, 3e10], room)).toEqual(['1e10 + 3', '2e10 − 4', 'score 3e10']);
});

test('shows differences only when the scores do not fit', () => {
  const scores = [2 ** 32 + 3, 2 ** 32 + 6, 2 ** 33];
  expect(write(scores, 87)).toEqual(scores.map((score) => `score ${score}`));
  expect(write(scores, 46)).toEqual(['about 4.3e9', 'up by 3', 'up by 4.3e9']);
});

test('no number is wider than its block', async () => {
  const score = fc.oneof(fc.maxSafeInteger(), fc.double({ noNaN: true, noDefaultInfinity: true }));
  await fc.assert(
    fc.property(fc.array(score, { maxLength: 6 }), fc.integer({ min: 35, max: 200 }), (scores, room) => {
      for (const { value } of labelScores(scores, room).labels) expect(widthOf(value)).toBeLessThanOrEqual(room);
    }),
  );
});
