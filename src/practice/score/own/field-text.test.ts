import { expect, test } from 'vitest';
import { readBound, readGap, writeGap } from './field-text.ts';
import { guessInput } from './inputs.ts';

test('reads a gap in minutes, but refuses an ambiguous M', () => {
  expect(readGap(guessInput('now'), '1 min')).toEqual({ maxGap: 60_000 });
  expect(readGap(guessInput('now'), '1M')).toBeUndefined();
});

test('reads numbers, dates and durations', () => {
  const [whole, time] = [guessInput('n'), guessInput('created_at_s')];
  expect(['1,000', '2**10 - 1', '-5'].map((text) => readBound(whole, text))).toEqual([1000, 1023, -5]);
  expect(readBound(time, '1970-01-02')).toBe(86_400);
  for (const text of ['', '1.5', '1e16', '2030', '2030-10', '2030-02-31'])
    expect(readBound(time, text)).toBeUndefined();
  expect(readGap(time, writeGap({ ...time, maxGap: 90_061 }))).toEqual({ maxGap: 90_061 });
  expect(readGap(time, '-1')).toBeUndefined();
});

test('reads groups of digits in arithmetic and durations, and refuses a point that could be either', () => {
  const [whole, time] = [guessInput('n'), guessInput('now')];
  const texts = ['2.000', '-2.000', '1,500 * 2', '1.000.000 - 1', '1.5 * 2', 'pow(2,10)', '2.000 - 1'];
  expect(texts.map((text) => readBound(whole, text))).toEqual([2000, -2000, 3000, 999_999, 3, 1024, undefined]);
  const gaps = ['2.000', '2,000 ms', '3.002 s', '2.000 ms'].map((text) => readGap(time, text)?.maxGap);
  expect(gaps).toEqual([2000, 2000, 3002, undefined]);
});

test('converts dates and durations for the finer units, and refuses a bare number that would be misread', () => {
  const [micros, nanos] = [guessInput('now_us'), guessInput('now_ns')];
  expect([readBound(micros, '1970-01-02'), readGap(micros, '2 s')]).toEqual([86_400e6, { maxGap: 2e6 }]);
  expect(readGap(micros, writeGap({ ...micros, maxGap: 1500 }))).toEqual({ maxGap: 1500 });
  expect([readBound(nanos, '1000'), readGap(nanos, '1000')]).toEqual([undefined, undefined]);
});
