import fc from 'fast-check';
import { expect, test } from 'vitest';

test('a property test that sets no seed gets the same cases every time', () => {
  expect(fc.sample(fc.integer(), 20)).toEqual(fc.sample(fc.integer(), 20));
});
