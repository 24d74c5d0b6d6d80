import { expect, test } from 'vitest';
import { DAY, HOUR, MINUTE } from '#lib/time.ts';
import { axisTicks } from './ticks.ts';

function labels(startTime: string, timeZone: string, length: number, width: number): string[] {
  const ticks = axisTicks([0, length], width, { startTime: Date.parse(startTime), timeZone });
  return ticks.map(({ date, label }) => (date ? `${date} ${label}` : label));
}

test('puts ticks on round local times, and dates the first of each day', () => {
  expect(labels('2024-01-30T17:10Z', 'Asia/Kolkata', 3 * HOUR, 200)).toEqual(['30 Jan 23:00', '31 Jan 00:00', '01:00']);
});

test('stays on midnight when the clocks change', () => {
  expect(labels('2024-03-29T12:00Z', 'Europe/London', 3 * DAY, 200)).toEqual([
    '30 Mar 00:00',
    '31 Mar 00:00',
    '1 Apr 00:00',
  ]);
});

test('shows an hour that is repeated', () => {
  expect(labels('2024-10-26T23:30Z', 'Europe/London', 3 * HOUR, 200)).toEqual(['27 Oct 01:00', '01:00', '02:00']);
});

test('gives every tick the same precision', () => {
  expect(labels('2024-01-30T21:00Z', 'UTC', MINUTE, 160)).toEqual(['30 Jan 21:00:00', '21:00:30', '21:01:00']);
});
