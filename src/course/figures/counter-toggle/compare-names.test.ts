import { expect, test } from 'vitest';
import { compareNames } from './compare-names.ts';

test.each([
  ['alpha', 'zeta', 'a < z'],
  ['map', 'mid', 'ma < mi'],
  ['mid', 'middle', '…d < …dd'],
  ['z', 'zeta', 'z < ze'],
  ['zeta', '😀', 'z < 😀'],
])('shows where %s and %s first differ', (first, second, expected) => {
  expect(compareNames(first, second)).toBe(expected);
});
