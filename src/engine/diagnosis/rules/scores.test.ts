import { describe, expect, test } from 'vitest';
import { DAY, HOUR } from '#lib/time.ts';
import { queueKeys } from '#engine/queue/keys.ts';
import { delayedScore, prioritizedScore } from '#engine/queue/scores.ts';
import { Redis, type Reply } from '#engine/redis/index.ts';
import { parseInput } from '../parse/input.ts';
import { diagnoseInput } from '../pipeline.ts';
import { pasted } from '../testing/pasted.ts';
import { decodePriority } from './score-formats.ts';

const NOW = Date.UTC(2026, 10, 30);
const keys = queueKeys('mail');
const due = (ms: number): number => delayedScore(ms, undefined);

type Words = readonly string[];

/** Runs the commands and returns the affected members, by trouble. */
function troublesIn(before: readonly Words[], commands: readonly Words[]): Record<string, readonly string[]> {
  const redis = new Redis();
  const call = (...words: string[]): Reply => redis.call(...words);
  for (const words of before) call(...words);
  const { keys: found } = diagnoseInput({ ...parseInput(''), paste: pasted(call, commands) }, NOW);
  return Object.fromEntries(
    found.flatMap(({ key, troubles }) =>
      Array.from(troubles, ([name, ranks]) => [name, Array.from(ranks, (rank) => key.elements[rank]!.member)]),
    ),
  );
}

/** Checks a sorted set with these scores and the members a, b, c and so on. */
function troublesOf(key: string, ...scores: number[]): Record<string, readonly string[]> {
  const entries = scores.flatMap((score, at) => [String(score).replace('Infinity', 'inf'), 'abcdefgh'[at]!]);
  return troublesIn([['ZADD', key, ...entries]], [['ZRANGE', key, '0', '-1', 'WITHSCORES']]);
}

describe('a delayed set', () => {
  test('accepts normal scores', () => {
    expect(troublesOf(keys.delayed, due(NOW - 59_000), due(NOW + 1), due(NOW + 1) + 1, due(NOW + 400 * DAY))).toEqual(
      {},
    );
  });

  test('flags jobs that are over a minute late', () => {
    expect(troublesOf(keys.delayed, due(NOW - 60_001), due(NOW - 60_000))).toEqual({ overdue: ['a'] });
  });

  test('flags raw timestamps', () => {
    expect(troublesOf(keys.delayed, NOW / 1000, NOW, due(NOW + 1))).toEqual({
      'raw-timestamp': ['a', 'b'],
    });
  });

  test('flags scores of 2^53 or more', () => {
    expect(Date.UTC(2039, 8, 7, 15, 47, 35, 552)).toBe(2 ** 41);
    expect(troublesOf(keys.delayed, due(2 ** 41 - 1), due(2 ** 41), due(2 ** 41) + 1)).toEqual({
      'after-2039': ['b', 'c'],
      'far-ahead': ['a', 'b', 'c'],
    });
  });

  test('flags a due time built by string concatenation', () => {
    expect(troublesOf(keys.delayed, due(Number(`${NOW}60000`)))).toEqual({ 'no-date': ['a'] });
  });

  test.each([
    ['a timestamp', NOW + 60_000, 'timestamp-as-delay'],
    ['milliseconds multiplied by 1,000', 1000 * DAY, 'far-ahead'],
    ['a timestamp in microseconds', NOW * 1000, 'no-date'],
  ])('names the cause when the delay is %s', (_, delay, trouble) => {
    expect(troublesOf(keys.delayed, due(NOW + delay))).toEqual({ [trouble]: ['a'] });
  });

  test('flags scores that never become due', () => {
    expect(troublesOf(keys.delayed, -Infinity, -1, Infinity)).toMatchObject({ 'never-due': ['a', 'b', 'c'] });
  });
});

describe('a prioritized set', () => {
  test('accepts normal scores', () => {
    const scores = [prioritizedScore(1, 1), prioritizedScore(1, 2 ** 31 + 5e6), prioritizedScore(2_097_151, 3)];
    expect(troublesOf(keys.prioritized, ...scores, prioritizedScore(2, 2 ** 32 - 1))).toEqual({});
  });

  test('flags priorities from 2^21', () => {
    const scores = [1, 2, 3, 4, 5, 6].map((arrival) => prioritizedScore(2 ** 21, arrival));
    expect(troublesOf(keys.prioritized, ...scores)).toEqual({
      'tier-past-2-21': ['a', 'b', 'c', 'd', 'e', 'f'],
    });
  });

  test('treats repeated arrival number 0 as a tie', () => {
    const scores = [prioritizedScore(1, 0), prioritizedScore(1, 0), prioritizedScore(1, 2 ** 32 - 1)];
    expect(troublesOf(keys.prioritized, ...scores)).toEqual({ 'equal-scores': ['a', 'b'] });
  });

  test('flags a wrapped counter', () => {
    const scores = [2 ** 32 - 2, 2 ** 32, 2 ** 32 + 1, 2 ** 32 + 2].map((arrival) => prioritizedScore(2, arrival));
    expect(troublesOf(keys.prioritized, ...scores, prioritizedScore(3, 2 ** 32 + 3))).toEqual({
      'counter-wrap': ['b', 'c', 'd'],
    });
  });

  test('flags negative and fractional priorities', () => {
    const [negative, plain, fractional, whole] = [-(2 ** 32) + 2, 2 ** 32 + 1, 1.3 * 2 ** 32 + 3, 1.25 * 2 ** 32 + 4];
    expect(troublesOf(keys.prioritized, negative, plain, fractional, whole)).toEqual({
      'negative-priority': ['a'],
      'fractional-priority': ['d', 'c'],
    });
    expect([negative, plain, fractional, whole].map(decodePriority)).toEqual([-1, 1, 1.3, 1.25]);
  });

  test('flags timestamps among priorities', () => {
    expect(troublesOf(keys.prioritized, prioritizedScore(1, 1), NOW / 1000, due(NOW + 123_456))).toEqual({
      'two-kinds': ['b', 'c'],
    });
  });
});

test('flags seconds among milliseconds', () => {
  expect(troublesOf(keys.completed, NOW, NOW / 1000, NOW + 1)).toEqual({ 'two-kinds': ['b'] });
});

test('flags only the job whose hash is missing', () => {
  const before = [
    ['RPUSH', keys.wait, 'a', 'b', 'c'],
    ['HSET', `${keys['']}a`, 'name', 'send'],
  ];
  const commands = [['LRANGE', keys.wait, '0', '-1'], ...['a', 'b'].map((id) => ['HGETALL', keys[''] + id])];
  expect(troublesIn(before, commands)).toEqual({ 'no-hash': ['b'] });
});

test.each([['GET'], ['EXISTS'], ['PTTL']])('detects a missing lock from %s', (verb) => {
  const before = [
    ['RPUSH', keys.active, 'a', 'b', 'c'],
    ['SET', `${keys['']}a:lock`, 'token', 'PX', '30000'],
  ];
  const commands = [['LRANGE', keys.active, '0', '-1'], ...['a', 'b'].map((id) => [verb, `${keys['']}${id}:lock`])];
  expect(troublesIn(before, commands)).toEqual({ 'no-lock': ['b'] });
});

describe('a scheduler whose next job is missing', () => {
  const before = [
    ['ZADD', keys.repeat, String(NOW + HOUR), 'sync', String(NOW + HOUR), 'report', String(NOW + HOUR), 'done'],
    ['ZADD', keys.delayed, String(due(NOW + HOUR)), `repeat:sync:${NOW + HOUR}`],
    ['HSET', `${keys.repeat}:done`, 'ic', '3', 'limit', '3'],
  ];
  const schedules = ['ZRANGE', keys.repeat, '0', '-1', 'WITHSCORES'];

  test('is detected from complete listings', () => {
    const lists = [keys.wait, keys.active].map((key) => ['LRANGE', key, '0', '-1']);
    const sets = [keys.delayed, keys.prioritized].map((key) => ['ZRANGE', key, '0', '-1', 'WITHSCORES']);
    const done = ['HGETALL', `${keys.repeat}:done`];
    expect(troublesIn(before, [schedules, done, ...lists, ...sets])).toEqual({ 'no-next-run': ['report'] });
    expect(troublesIn(before, [schedules, done, ...lists])).toEqual({});
  });

  test('is detected from the missing hash', () => {
    const hash = ['EXISTS', `${keys['']}repeat:report:${NOW + HOUR}`];
    expect(troublesIn(before, [schedules, hash])).toEqual({ 'no-next-run': ['report'] });
  });
});

test('flags a late scheduler', () => {
  expect(troublesOf(keys.repeat, NOW - 2 * HOUR, NOW - 59_000, NOW + HOUR)).toEqual({ 'late-schedule': ['a'] });
});

test('flags a garbled id', () => {
  const before = [['RPUSH', keys.wait, 'a\xef\xbf\xbd']];
  expect(troublesIn(before, [['LRANGE', keys.wait, '0', '-1']])).toEqual({ 'bytes-lost': ['a\xef\xbf\xbd'] });
});
