import { expect, test } from 'vitest';
import { formatNumber } from './numbers.ts';

test.each([
  [1.00012, '1.00012'],
  [-12_345.5, '−12 345.5'],
  [2 ** 60, '1 152 921 504 606 846 976'],
])('writes %d as %s', (number, text) => {
  expect(formatNumber(number).replaceAll('\u00a0', ' ')).toBe(text);
});
