import { range } from 'd3-array';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { fold, GAP_WIDTH } from './fold.ts';

const draw = (cells) => cells.map(({ ranks, isGap }) => (isGap ? `+${ranks.length}` : ranks[0])).join(' ');

test('folds nothing while the jobs fit, and then keeps the head, the moved job and the last', () => {
  expect(draw(fold(5, 5))).toBe('0 1 2 3 4');
  expect(draw(fold(20, 6, 9))).toBe('0 +8 9 10 +8 19');
});

test('keeps a watched job in preference to the last, but not to the job that moved', () => {
  expect(draw(fold(20, 5, 9, 15))).toBe('0 +8 9 +5 15 +4');
  expect(draw(fold(20, 4, 9, 15))).toBe('0 +8 9 +10');
  expect(draw(fold(20, 5, 0, 15))).toBe('0 +14 15 +3 19');
});

test('counts every job once, in order, within the room that it has', async () => {
  await fc.assert(
    fc.property(fc.integer({ min: 1, max: 60 }), fc.integer({ min: 4, max: 9 }), fc.nat(), (count, slots, position) => {
      const kept = position % count;
      const cells = fold(count, slots, kept);
      expect(cells.flatMap(({ ranks }) => ranks)).toEqual(range(count));
      expect(cells.reduce((sum, { isGap }) => sum + (isGap ? GAP_WIDTH : 1), 0)).toBeLessThanOrEqual(slots + 1e-9);
      expect(cells.filter(({ isGap }) => !isGap).flatMap(({ ranks }) => ranks)).toEqual(
        expect.arrayContaining([0, kept]),
      );
    }),
  );
});
