import { DAY, HOUR } from '#lib/time.ts';
import { expect, test } from 'vitest';
import { assignSlots } from './jobs.ts';

test.each([
  [[750, HOUR, DAY], 6, [0, 2, 4]],
  [[-5, 0, DAY], 6, [0, 1, 4]],
  [[DAY, DAY, Infinity], 3, [0, 1, 2]],
])('spreads the waits %j over %i slots, in order', (waits, slots, expected) => {
  expect(assignSlots(waits, slots)).toEqual(expected);
});
