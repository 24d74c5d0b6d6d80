import { describe, expect, test } from 'vitest';
import { queueKeys } from '#engine/queue/keys.ts';
import { Queue } from '#engine/queue/queue.ts';
import { delayedScore, prioritizedScore } from '#engine/queue/scores.ts';
import { loadScripts } from '#engine/queue/scripts.ts';
import { Scripting } from '#engine/lua/index.ts';
import { Redis, seededRandom } from '#engine/redis/index.ts';
import { pasted } from '../testing/pasted.ts';
import { factsFromReplies } from './from-replies.ts';
import { collectKeys } from './model/collect-keys.ts';
import { findQueues } from './model/find-queues.ts';
import { nextJob, type NextJob } from './next-job.ts';

const NOW = Date.UTC(2026, 10, 30);
const keys = queueKeys('mail');
const scripts = await loadScripts('moveToActive');

const IDS = ['9', '10', 'report', 'digest', 'invoice', 'a:b:c', 'welcome', 'survey', 'backup'] as const;

type Words = readonly string[];

/** Commands that show the whole queue. */
const ALL: readonly Words[] = [
  ['HMGET', keys.meta, 'paused', 'concurrency', 'max'],
  ['LRANGE', keys.wait, '0', '-1'],
  ['ZRANGE', keys.delayed, '0', '-1', 'WITHSCORES'],
  ['ZRANGE', keys.prioritized, '0', '-1', 'WITHSCORES'],
  ['LLEN', keys.active],
  ['GET', keys.pc],
  ['GET', keys.limiter],
  ['PTTL', keys.limiter],
  ...IDS.map((id) => ['HMGET', keys[''] + id, 'priority']),
];

/** Commands that show only part of a key. */
const PARTS: readonly Words[] = [
  ['HGETALL', keys.meta],
  ['LRANGE', keys.wait, '0', '0'],
  ['LRANGE', keys.wait, '-2', '-1'],
  ['LINDEX', keys.wait, '-1'],
  ['EXISTS', keys.wait],
  ['ZRANGE', keys.delayed, '0', '1', 'WITHSCORES'],
  ['ZRANGEBYSCORE', keys.delayed, '-inf', String(NOW * 4096), 'WITHSCORES', 'LIMIT', '0', '2'],
  ['ZREVRANGE', keys.delayed, '0', '2', 'WITHSCORES'],
  ['ZCARD', keys.delayed],
  ['ZRANGE', keys.prioritized, '0', '0'],
  ['ZRANGE', keys.prioritized, '1', '2', 'WITHSCORES'],
  ['ZRANGE', keys.prioritized, '+inf', '-inf', 'BYSCORE', 'REV', 'WITHSCORES'],
];

/** Builds a random queue, which may be paused, limited or missing job hashes. */
function randomQueue(random: () => number): Redis {
  const redis = new Redis({ now: () => NOW, commands: new Scripting().commands });
  const below = (bound: number): number => Math.floor(random() * bound);
  const oneIn = (count: number): boolean => below(count) === 0;
  const busy = { wait: below(3), delayed: below(3), prioritized: below(3) };
  let arrival = oneIn(9) ? 2 ** 32 - 2 : below(5);
  for (const id of IDS) {
    const tier = below(3);
    if (!oneIn(6)) redis.call('HSET', keys[''] + id, 'name', 'send', 'priority', String(oneIn(9) ? -1 : tier));
    if (below(4) < busy.wait) redis.call('LPUSH', keys.wait, id);
    else if (below(3) < busy.delayed) {
      const due = delayedScore(NOW + below(7) - 3, undefined) + below(2);
      redis.call('ZADD', keys.delayed, String(oneIn(9) ? -due : due), id);
    } else if (below(3) < busy.prioritized) {
      arrival += 1;
      redis.call('ZADD', keys.prioritized, String(prioritizedScore(tier || 1, oneIn(5) ? 0 : arrival)), id);
    } else if (oneIn(3)) redis.call('LPUSH', keys.active, id);
  }
  if (oneIn(9)) redis.call('RPUSH', keys.wait, '0:1');
  if (arrival > 0) redis.call('SET', keys.pc, String(arrival));
  if (oneIn(12)) redis.call('HSET', keys.meta, 'paused', '1');
  if (oneIn(4)) redis.call('HSET', keys.meta, 'concurrency', String(1 + below(3)));
  // Only queue-level limits are generated, because Redis does not store a worker’s options.
  const isLimited = oneIn(4);
  if (isLimited) redis.call('HSET', keys.meta, 'max', '2', 'duration', '1000');
  if (isLimited && oneIn(2)) redis.call('SET', keys.limiter, String(1 + below(3)), ...(oneIn(4) ? [] : ['PX', '500']));
  return redis;
}

function next(redis: Redis, commands: readonly Words[]): NextJob {
  const collected = collectKeys(pasted((...words) => redis.call(...words), commands));
  const queue = findQueues(collected.keys)[0]!;
  return nextJob(queue, factsFromReplies(queue, NOW, undefined));
}

const taken = (redis: Redis): string | undefined =>
  new Queue(redis, 'mail', { scripts, now: () => NOW }).moveToActive('token').job?.id;

describe('in 1,000 random queues', () => {
  test('predicts the job that a worker takes', () => {
    const random = seededRandom(11);
    const rules = new Set<string>();
    for (let trial = 0; trial < 1_000; trial += 1) {
      const redis = randomQueue(random);
      const { job, rule, gaps } = next(redis, ALL);
      rules.add(rule);
      expect({ trial, job, gaps }).toEqual({ trial, job: taken(redis), gaps: [] });
    }
    expect([...rules].toSorted()).toEqual([
      'concurrency',
      'due',
      'due-prioritized',
      'empty',
      'not-due',
      'paused',
      'prioritized',
      'rate-limit',
      'wait',
    ]);
  });

  test('is right about a partial paste whenever it reports no gaps', () => {
    const random = seededRandom(12);
    let sure = 0;
    for (let trial = 0; trial < 1_000; trial += 1) {
      const redis = randomQueue(random);
      const shown = [...ALL, ...PARTS].filter(() => random() < 0.6);
      const { job, rule, gaps } = next(redis, [['HMGET', keys.meta, 'paused', 'concurrency', 'max'], ...shown]);
      const isUnnamed = job === undefined && (rule === 'wait' || rule === 'prioritized');
      if (gaps.length > 0 || rule === 'unknown' || isUnnamed) continue;
      sure += 1;
      const dump = shown.map((c) => c.join(' ') + ' => ' + JSON.stringify(redis.call(...c))).join('\n');
      expect({ trial, job, rule, dump }).toEqual({ trial, job: taken(redis), rule, dump });
    }
    expect(sure).toBeGreaterThan(300);
  });
});
