import { expect, test } from 'vitest';
import { formatNumber, labelScores } from './numbers.ts';

test.each([
  [1.00012, '1.00012'],
  [-12_345.5, '−12 345.5'],
  [2 ** 60, '1 152 921 504 606 846 976'],
])('writes %d as %s', (number, text) => {
  expect(formatNumber(number).replaceAll('\u00a0', ' ')).toBe(text);
});

test('shows differences only when the scores do not fit', () => {
  const scores = [2 ** 32 + 3, 2 ** 32 + 6, 2 ** 33];
  expect(labelScores(scores, 10).labels).toEqual(scores.map(String));
  expect(labelScores(scores, 6).labels).toEqual(['4.3e9', '3', '4.3e9']);
});
