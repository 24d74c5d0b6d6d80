import { expect, test } from 'vitest';
import { readGap } from './field-text.ts';
import { defaultVariable } from './settings.ts';

test('reads a gap in minutes, but refuses an ambiguous M', () => {
  expect(readGap(defaultVariable('now'), '1 min')).toEqual({ maxGap: 60_000 });
  expect(readGap(defaultVariable('now'), '1M')).toBeUndefined();
});
