import fc from 'fast-check';
import { expect, test } from 'vitest';
import { DAY, formatDuration, parseDuration } from './time.ts';

test.each([
  [0, '0 s', '0 s', '0 s'],
  [40, '40 ms', '40 ms', '40 ms'],
  [3002, '3.002 s', '3 s', '3 s'],
  [-90_000, '−1 min 30 s', '−1 min 30 s', '−1.5 min'],
  [3_930_500, '1 h 5 min 30.5 s', '1 h 5 min', '1.09 h'],
  [6.07 * DAY, '6 d 1 h 40 min 48 s', '6 d 1 h', '6.07 days'],
  [20_800 * DAY, '20800 d', '56.9 years', '56.9 years'],
])('formats %d ms', (ms, ...expected) => {
  expect(['exact', 'coarse', 'rough'].map((precision) => formatDuration(ms, precision))).toEqual(expected);
});

test.each([
  ['90', 90_000],
  [' 1.5 Hours', 5_400_000],
  ['1h 30 min', 5_400_000],
  ['-250ms', -250],
  ['', undefined],
  ['1 h 30', undefined],
  ['3 weeks', undefined],
])('reads "%s" as %s', (text, ms) => {
  expect(parseDuration(text)).toBe(ms);
});

test('an exact duration can be read back', () => {
  const property = fc.property(fc.integer({ min: -31 * DAY, max: 31 * DAY }), (ms) => {
    expect(parseDuration(formatDuration(ms))).toBe(ms);
  });
  fc.assert(property);
});
