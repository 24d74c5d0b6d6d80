import { expect, test } from 'vitest';
import { formatSpan, parseSpan } from './time-span.ts';

test.each([
  ['90', 90_000],
  [' 1.5 Hours', 5_400_000],
  ['-250ms', -250],
  ['', undefined],
  ['3 weeks', undefined],
])('reads "%s" as %s', (text, ms) => {
  expect(parseSpan(text)).toBe(ms);
});

test.each([0, 1, -1001, 90_000, 600_000, 86_400_000])('%i ms survives formatting', (ms) => {
  expect(parseSpan(formatSpan(ms))).toBe(ms);
});
