import { expect, test } from 'vitest';
import { findEnding } from './ending.ts';
import { LEVELS } from './levels.ts';

test.each([
  [3, [1, 2, 4], undefined],
  [4, [1, 2, 3], 'You’ve finished the basics.'],
  [4, [1, 3, 5], 'Level 2 is still unsolved.'],
  [4, [], 'Levels 1, 2 and 3 are still unsolved.'],
  [5, [1, 2, 3, 4], undefined],
  [7, [1, 2, 3, 4, 5, 6], 'You’ve solved every level.'],
  [7, [1, 2, 3, 4, 6], 'That was the last level.'],
])('solving level %i after %j ends with %j', (number, before, text) => {
  const solved = new Set(before.map((other) => `level-${other}`));
  expect(findEnding(LEVELS[number - 1], solved)?.text).toBe(text);
});
