import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  DAY,
  formatDate,
  formatDayAndTime,
  formatDuration,
  formatSeconds,
  formatTime,
  parseDuration,
  timeInFull,
} from './time.ts';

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

test('an exact duration can be read back', async () => {
  const property = fc.property(fc.integer({ min: -31 * DAY, max: 31 * DAY }), (ms) => {
    expect(parseDuration(formatDuration(ms))).toBe(ms);
  });
  await fc.assert(property);
});

test.each([
  [0, '0 s', '0.0 s'],
  [250, '0.25 s', '0.3 s'],
  [90_000, '90 s', '90.0 s'],
])('formats %d ms in seconds', (ms, ...expected) => {
  expect([formatSeconds(ms), formatSeconds(ms, 1)]).toEqual(expected);
});

test.each([
  ['2024-01-30T21:04:00.000Z', '21:04:00', '21:04', '21:04:00', '21:04:00.000'],
  ['2024-01-30T23:59:59.999Z', '23:59:59.999', '23:59', '23:59:59', '23:59:59.999'],
  // A time in ms that is mistaken for seconds has a five-digit year.
  ['+056051-03-02T08:30:15.000Z', '08:30:15', '08:30', '08:30:15', '08:30:15.000'],
])('formats the time of day at %s', (date, ...expected) => {
  const units = [undefined, 'minute', 'second', 'millisecond'];
  expect(units.map((unit) => formatTime(Date.parse(date), unit))).toEqual(expected);
});

test('formats dates in UTC', () => {
  const ms = Date.parse('2027-01-04T23:59:59.750Z');
  expect([formatDate(ms), formatDate(ms + 6 * DAY)]).toEqual(['4 Jan', '10 Jan']);
  expect([formatDayAndTime(ms), formatDayAndTime(ms, 'minute')]).toEqual(['Mon 4 Jan 23:59:59', 'Mon 4 Jan 23:59']);
  expect(timeInFull(ms)).toBe('2027-01-04 23:59:59.750 UTC');
});
