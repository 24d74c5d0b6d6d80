import { expect, test } from 'vitest';
import { stackRows } from './stack-rows.ts';

test('stacks overlapping items and reuses the first free row', () => {
  expect(stackRows([100, 0, 100, 60, 150, 10], 50)).toEqual([0, 0, 1, 2, 0, 1]);
});
