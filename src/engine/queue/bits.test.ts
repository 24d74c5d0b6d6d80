import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { hex, lostBits, unpackBits } from './bits.ts';

const FIELDS = [
  { name: 'tier', bits: 21 },
  { name: 'arrival', bits: 32 },
];

test('packed fields come back out', async () => {
  await fc.assert(
    fc.property(fc.bigInt(0n, 2n ** 21n - 1n), fc.bigInt(0n, 2n ** 32n - 1n), (tier, arrival) => {
      const score = tier * 2n ** 32n + arrival;
      const fields = unpackBits(score, FIELDS);
      expect(fields.map(({ value }) => value)).toEqual([tier, arrival]);
    }),
  );
});

test('what does not fit in 53 bits widens the first field', () => {
  expect(unpackBits(2n ** 53n + 3n, FIELDS).map(({ bits, value }) => [bits, value])).toEqual([
    [22, 2n ** 21n],
    [32, 3n],
  ]);
});

test('from 2^53 on one bit has no place, from 2^54 on two', () => {
  expect([0n, 2n ** 53n - 1n, 2n ** 53n, 2n ** 54n].map(lostBits)).toEqual([0, 0, 1, 2]);
});

test('hex is written as in the scripts', () => {
  expect(hex(2n ** 32n)).toBe('0x100000000');
});
