import { expect, test } from 'vitest';
import { exactScore } from './exact.ts';
import type { Formula } from './formula.ts';
import { parseFormula } from './parse.ts';

test.each([
  ['2**53 - n', '9007199254740999'],
  ['9_007_199_254_740_993 + 0xe', '9007199254741007'],
  ['0.1 + .2', '0.3'],
  ['n * 1e-30', `-0.${'0'.repeat(29)}7`],
  ['1 / -3', `-0.${'3'.repeat(25)}…`],
  ['n % 2.5', '-2'],
  ['floor(n / 2) * 100 + ceil(n / 2) * 10 + round(n / 2)', '-433'],
  ['min(n, 1) + max(abs(n), 1) + 2 ** -2', '0.25'],
  ['n < 0 ? !n || 5 : 1 / 0', '5'],
  ['2 ** 0.5', undefined],
  ['1.0000001 ** 1e9', undefined],
  ['1e-999999999', undefined],
  ['1 / 0', undefined],
])('%s is exactly %s when n is -7', (text, expected) => {
  expect(exactScore(parseFormula(text) as Formula, new Map([['n', -7]]))).toBe(expected);
});
