import * as fc from 'fast-check';
import { expect, test } from 'vitest';

test('a property test that sets no seed gets the same cases every time', async () => {
  expect(await fc.sample(fc.integer(), { numRuns: 20 })).toEqual(await fc.sample(fc.integer(), { numRuns: 20 }));
});
