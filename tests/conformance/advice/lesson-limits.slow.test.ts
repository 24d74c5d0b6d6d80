/** The limits that the lessons state for their recipes, at sizes and with inputs that their examples don't reach. */
import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { runInThisContext } from 'node:vm';
import { Queue, Worker } from 'bullmq';
import { Redis } from 'ioredis';
import { afterAll, beforeAll, beforeEach, expect, test, vi } from 'vitest';
import { SCRIPT } from '#course/figures/claim-race/race.ts';
import { RealRedis } from '../../helpers/real-redis.ts';
import { ADVICE_TEXT } from './advice-text.ts';
import { closeAfterTest, takeJob } from './mixed-queue.ts';

const DUE = Date.parse('2035-01-01T00:00Z');

let server: RealRedis, redis: Redis;
beforeAll(async () => {
  server = await RealRedis.start();
  redis = new Redis(server.socketPath);
});
beforeEach(() => server.call('FLUSHALL'));
afterAll(() => redis.quit().then(() => server.stop()));

const lesson = (path: string): string => ADVICE_TEXT.get(`lesson ${path}`)!;
const openQueue = () => closeAfterTest(new Queue('mail', { connection: redis }));

test.each([
  ['separate commands lose the job', ['ZREM', 'delayed', 'job'], []],
  [
    'one script keeps the job',
    [
      'EVAL',
      "if redis.call('ZREM', KEYS[1], 'job') == 1 then redis.call('ZADD', KEYS[2], 1, 'job') end",
      2,
      'delayed',
      'ready',
    ],
    ['job'],
  ],
] as const)('when a worker stops after the first request of a move, %s', async (_, [command, ...args], left) => {
  await redis.zadd('delayed', 1, 'job');
  await redis.call(command, ...args);
  expect(await redis.zunion(2, 'delayed', 'ready')).toEqual(left);
  for (const path of ['r4-03/index', 'production/at-least-once'])
    expect(lesson(path)).toContain('move must be one script');
});

test('the formula in the question’s answer keeps priority 1 first after billions of arrivals', async () => {
  const source = readFileSync('src/course/lesson/questions/reasoning/priorities.ts', 'utf8');
  const score = runInThisContext(`(priority, arrival) => ${/any arrival number: `(.+?)`/.exec(source)![1]}`);
  await redis.zadd('jobs', score(2, 1), 'routine', score(1, 4e9), 'urgent');
  expect(await redis.zrange('jobs', 0, -1)).toEqual(['urgent', 'routine']);
});

async function firstAt(priority: number): Promise<string> {
  await redis.zadd('ready', priority * 1e13 + DUE, 'sooner', priority * 1e13 + DUE + 1, 'later');
  return (await redis.zpopmin('ready'))[0]!;
}

test('a multiplier of 10^13 separates milliseconds up to the stated priority, and no further', async () => {
  const limit = Number(/only exact for priorities up to (\d+)/.exec(lesson('r4-03/index'))![1]);
  expect([await firstAt(limit), await firstAt(limit + 1)]).toEqual(['sooner', 'later']);
});

test.each([
  ['lo', 'loď'],
  ['мос', 'москва'],
])('the prefix %s finds %s with the lesson’s Buffer, but not with a string', async (prefix, word) => {
  const upperBound = runInThisContext(
    `(prefix) => ${/`(Buffer\.concat.+?)`/.exec(lesson('r4-03/packing-two-keys'))![1]}`,
  );
  await redis.zadd('words', 0, word, 0, 'lp', 0, 'мот');
  expect(await redis.zrangebylex('words', `[${prefix}`, upperBound(prefix))).toEqual([word]);
  expect(await redis.zrangebylex('words', `[${prefix}`, `(${prefix}\u00FF`)).toEqual([]);
});

test('the claim script takes a batch of 1,000 and fails on a batch of 8,000', async () => {
  await redis.zadd('delayed', ...Array.from({ length: 8000 }, (_, n) => [n, `job-${n}`]).flat());
  await expect(redis.eval(SCRIPT, 1, 'delayed', DUE, 8000)).rejects.toThrow('too many results to unpack');
  expect(await redis.eval(SCRIPT, 1, 'delayed', DUE, 1000)).toHaveLength(1000);
  expect(lesson('r4-01/zrangebyscore-promotion')).toContain('Keep the batch to 1,000');
});

test('dividing a score with a tie-breaker by 4096 gives the due time and a fraction', async () => {
  const queue = openQueue();
  for (const jobId of ['first', 'second']) await queue.add('send', {}, { jobId, timestamp: DUE - 1000, delay: 1000 });
  const time = Number(await redis.zscore('bull:mail:delayed', 'second')) / 4096;
  expect(time).toBeGreaterThan(DUE);
  expect(Math.floor(time)).toBe(DUE);
  expect(lesson('r4-01/sleep-until-the-head')).toContain('a tie-breaker only adds a fraction');
});

test('promote() passes delayed as its first key and wait as its second', async () => {
  const job = await openQueue().add('send', {}, { delay: 60_000 });
  const send = vi.spyOn(redis, 'sendCommand');
  await job.promote();
  expect(send.mock.lastCall![0].args.slice(1, 4)).toEqual(['9', 'bull:mail:delayed', 'bull:mail:wait']);
  send.mockRestore();
  expect(lesson('r4-01/promote-one-by-name')).toContain(
    '(`KEYS[1]`) is `delayed`, and its second (`KEYS[2]`) is `wait`',
  );
});

test.each([
  [{ priority: 1 }, 'plain'],
  [{ priority: 0, lifo: true }, 'starved'],
])('after changePriority(%j) on a starved job, the %s job runs first', async (options, first) => {
  const queue = openQueue();
  await queue.add('plain', {});
  await (await queue.add('starved', {}, { priority: 10 })).changePriority(options);
  const worker = closeAfterTest(new Worker('mail', null, { connection: { path: server.socketPath } }));
  expect((await takeJob(worker))!.name).toBe(first);
});

test.each([
  ['front if it has no backoff', undefined, 'retried'],
  ['back if it has a backoff', 1, 'other'],
])('a lifo job returns to the %s', async (_, backoff, first) => {
  const queue = openQueue();
  await queue.add('other', {});
  await queue.add('retried', {}, { lifo: true, attempts: 2, backoff });
  const worker = closeAfterTest(new Worker('mail', null, { connection: { path: server.socketPath } }));
  await (await takeJob(worker))!.moveToFailed(new Error('timeout'), 'token', false);
  await sleep(5);
  expect([(await takeJob(worker))!.name, await queue.getWaitingCount()]).toEqual([first, 1]);
});

test.each([
  ['seconds', 61.001, 61.002, 'slower'],
  ['milliseconds', 61_001, 61_002, 'faster'],
])(
  'with lap times in %s, %d and %d, the %s lap wins when the faster was set a year later',
  async (_, fast, slow, first) => {
    const seconds = DUE / 1000;
    await redis.zadd(
      'laps',
      'LT',
      slow * 2 ** 32 + seconds - 365 * 86_400,
      'slower',
      fast * 2 ** 32 + seconds,
      'faster',
    );
    expect(await redis.zrange('laps', 0, 0)).toEqual([first]);
  },
);
