import { describe, expect, test } from 'vitest';
import { asCode, fromNow, formatLocalTime, memberName, formatUtc } from './format.ts';

test.each([
  [0, '0 s ago'],
  [-1, '1 ms ago'],
  [999, 'in 999 ms'],
  [61_000, 'in 1 min 1 s'],
  [3_600_000, 'in 1 h'],
  [-(2 * 86_400_000 + 5000), '2 d ago'],
  [400 * 86_400_000, 'in 400 d'],
  [-Date.UTC(2026, 11, 25), '56.9 years ago'],
  [Infinity, 'never'],
  [-Infinity, 'infinitely long ago'],
])('%d ms from now is %j', (ms, words) => {
  expect(fromNow(ms)).toBe(words);
});

describe('dates', () => {
  test('denote the same moment in UTC and local time', () => {
    const ms = Date.UTC(2024, 0, 30, 21, 1, 0, 5);
    expect(formatUtc(ms)).toBe('2024-01-30T21:01:00.005Z');
    expect(Date.parse(formatLocalTime(ms)!.replace('−', '-'))).toBe(ms);
  });

  test('are undefined when out of range', () => {
    expect([formatUtc(Infinity), formatUtc(8.64e15 + 1), formatLocalTime(-Infinity)]).toEqual([
      undefined,
      undefined,
      undefined,
    ]);
  });
});

test.each([
  ['caf\xc3\xa9 \xf0\x9f\x98\x80', 'café 😀'],
  ['\xf0\x9f\x91\xa9\xe2\x80\x8d\xf0\x9f\x9a\x80', '👩‍🚀'],
  ['', '""'],
  ['\xff', String.raw`"\xff"`],
  ['a\nb', String.raw`"a\nb"`],
])('shows the bytes %j as %j', (bytes, name) => {
  expect(memberName(bytes)).toBe(name);
});

test('a name cannot break out of its code span', () => {
  expect(asCode('a`b\n')).toBe('`a\\x60b\\x0a`');
});
