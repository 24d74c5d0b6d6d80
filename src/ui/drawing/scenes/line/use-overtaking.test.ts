import { expect, test } from 'vitest';
import { stepTowards } from './use-overtaking.ts';

test('moves one job past all the others, in either direction', () => {
  expect(stepTowards(['b', 'c', 'a'], ['a', 'b', 'c'])).toEqual({ order: ['a', 'b', 'c'], mover: 'a' });
  expect(stepTowards(['c', 'a', 'b'], ['a', 'b', 'c'])).toEqual({ order: ['a', 'b', 'c'], mover: 'c' });
});

test('moves the overtaking job when two are equally far from their ranks', () => {
  expect(stepTowards(['c', 'b', 'a'], ['a', 'b', 'c'])).toEqual({ order: ['a', 'c', 'b'], mover: 'a' });
});
