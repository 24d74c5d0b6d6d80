import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { SEED } from '#tests/helpers/seed.ts';
import { exchange } from '../../testing/diagnose-text.ts';
import { shareText } from '../../testing/share-text.ts';
import { approximateScores } from './numbers.ts';

const NS_PER_MINUTE = 60e9;

test.each([
  ['eight digits of a time in nanoseconds', '1.7986104321234568e+18', '1798610400000000000'],
  ['two digits of a score that is too small to be such a time', '8.765432198765432e+17', '880000000000000000'],
  ['two digits of a score that is too large to be such a time', '4111111111111111110', '4100000000000000000'],
])('a redacted copy keeps %s', async (_, score, kept) => {
  const text = exchange('ZRANGE reminders 0 -1 WITHSCORES', ['call-back', score]);
  expect(await shareText(text, 'paste', true)).toContain(`2) "${kept}"`);
});

test('times in nanoseconds move by less than a minute and keep their order', async () => {
  const start = fc.double({ min: 1e18, max: 4.1e18, noNaN: true });
  const offsets = fc.array(fc.integer({ min: 0, max: 5 * NS_PER_MINUTE }));
  await fc.assert(
    fc.property(start, offsets, (first, later) => {
      const times = [...new Set(later.map((offset) => first + offset))].toSorted((a, b) => a - b);
      const rounded = approximateScores(times);
      for (const [index, time] of times.entries()) {
        expect(Math.abs(rounded.get(time) - time)).toBeLessThan(NS_PER_MINUTE);
        expect(rounded.get(time)).toBeGreaterThan(rounded.get(times[index - 1]) ?? 0);
      }
    }),
    { seed: SEED },
  );
});
