/** Checks the advice in content/production/at-least-once.mdx with BullMQ on a real server. */
import { randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { Queue, Worker, type Job, type WorkerOptions } from 'bullmq';
import { Redis } from 'ioredis';
import { afterAll, beforeAll, beforeEach, describe, expect, onTestFinished, test } from 'vitest';
import { DEFAULT_SETTINGS } from '#engine/runtime/run-spec.ts';
import { run } from '#engine/runtime/run.ts';
import { FaultyLink } from '../../helpers/faulty-link.ts';
import { RealRedis } from '../../helpers/real-redis.ts';

const HOUR = 3_600_000;
const TOKEN = 'token';
const CLAIM = /const CLAIM = `(.+?)`/s.exec(readFileSync('examples/claim-with-a-lease.js', 'utf8'))![1]!;

let real: RealRedis;
let queue: Queue;
/** Only takes a job when asked. */
let manual: Worker;
beforeAll(async () => {
  real = await RealRedis.start();
});
afterAll(() => real.stop());
beforeEach(async () => {
  queue = new Queue(randomUUID(), real.queueOptions);
  manual = new Worker(queue.name, null, { ...real.queueOptions, lockDuration: HOUR });
  await Promise.all([queue.waitUntilReady(), manual.waitUntilReady()]);
  return () => Promise.all([manual.close(), queue.close()]);
});

const take = async (): Promise<Job> => (await manual.getNextJob(TOKEN, { block: false }))!;
const waitingData = async (): Promise<unknown[]> => (await queue.getWaiting()).map((job) => job.data);
const waitForState = (job: Job, state: string): Promise<void> =>
  expect.poll(() => job.getState(), { timeout: 50_000 }).toBe(state);

async function finish(job: Job, state: string): Promise<void> {
  if (state === 'failed') await job.moveToFailed(new Error('declined'), TOKEN, false);
  else await job.moveToCompleted(null, TOKEN, false);
}

function startWorker(handler: (job: Job) => unknown, options: Partial<WorkerOptions> = {}): void {
  const worker = new Worker(queue.name, async (job) => handler(job), { ...real.queueOptions, ...options });
  onTestFinished(() => worker.close());
}

/** Expires one of the queue's keys now, instead of waiting for its TTL. */
async function expire(key: string): Promise<void> {
  expect(await real.call('PTTL', queue.toKey(key))).toBeGreaterThan(0);
  await real.call('PEXPIRE', queue.toKey(key), '0');
}

function connect(): Redis {
  const redis = new Redis(real.queueOptions.connection);
  onTestFinished(() => redis.disconnect());
  return redis;
}

describe('a lease', () => {
  test('goes to one worker if the claim is a script, and to both if it is not', async () => {
    await real.call('ZADD', 'jobs', '0', 'pay');
    const claims = ['0', '1', '30000'].map((now) => ['EVAL', CLAIM, '1', 'jobs', now]);
    expect(await real.pipeline(claims)).toEqual(['pay', null, 'pay']);
    const reads = ['60000', '60001'].map((now) => ['ZRANGE', 'jobs', '-inf', now, 'BYSCORE']);
    const writes = ['90000', '90001'].map((deadline) => ['ZADD', 'jobs', 'XX', 'CH', deadline, 'pay']);
    expect(await real.pipeline([...reads, ...writes])).toEqual([['pay'], ['pay'], 1, 1]);
  });

  test('lasts 30 seconds on a queue that is scored with Date.now()', async () => {
    const redis = connect();
    const now = Date.now();
    await redis.zadd('timers', now - 2000, 'pay', now + HOUR, 'later');
    const claims = [0, 50, 29_999, 30_000].map((elapsed) => redis.eval(CLAIM, 1, 'timers', now + elapsed));
    expect(await Promise.all(claims)).toEqual(['pay', null, null, 'pay']);
    expect(await redis.zmscore('timers', 'pay', 'later')).toEqual([String(now + 60_000), String(now + HOUR)]);
  });

  test('is neither shortened nor revived by a renewal with XX GT', async () => {
    await real.call('ZADD', 'leases', '45', 'pay');
    expect(await real.call('ZADD', 'leases', 'XX', 'GT', 'CH', '40', 'pay', '60', 'finished')).toBe(0);
  });
});

describe('a transaction', () => {
  test('writes nothing if the connection closes before EXEC', async () => {
    const redis = connect();
    await redis.multi({ pipeline: false });
    expect(await redis.hset('abandoned', 'pay', 1)).toBe('QUEUED');
    await redis.quit();
    expect(await real.call('EXISTS', 'abandoned')).toBe(0);
  });

  test('returns the error of a failed command, and keeps the other write', async () => {
    const redis = connect();
    await redis.set('delayed', 'not a sorted set');
    const results = await redis.multi().hset('priorities', 'pay', 1).zadd('delayed', 60, 'pay').exec();
    expect(results?.map(([error]) => error?.message)).toEqual([undefined, expect.stringContaining('WRONGTYPE')]);
    expect(await redis.hget('priorities', 'pay')).toBe('1');
  });
});

describe('a repeated job', () => {
  test('counts a stall, whatever its jobId and deduplication id', async () => {
    const job = await queue.add('pay', {}, { jobId: 'order-42', deduplication: { id: 'pay' } });
    await expire(`${(await take()).id}:lock`);
    const runs: unknown[] = [];
    startWorker(({ stalledCounter, attemptsMade }) => runs.push({ stalledCounter, attemptsMade }), {
      stalledInterval: 20,
    });
    await waitForState(job, 'completed');
    expect(runs).toEqual([{ stalledCounter: 1, attemptsMade: 0 }]);
  });

  test('counts an attempt after an error', async () => {
    const { id } = await queue.add('pay', {}, { attempts: 2 });
    await finish(await take(), 'failed');
    expect(await take()).toMatchObject({ id, stalledCounter: 0, attemptsMade: 1 });
  });

  test.each([
    [{ jobId: 'order-42', removeOnComplete: true }, 2],
    [{ jobId: 'order-42', removeOnComplete: { age: 3600 } }, 1],
    [{ deduplication: { id: 'order-42' }, removeOnComplete: true }, 2],
    [{ deduplication: { id: 'order-42', ttl: HOUR }, removeOnComplete: true }, 1],
  ])('whose add() is resent with %j runs %i times, with both counters at 0', async (options, count) => {
    const link = await FaultyLink.start(real.socketPath);
    const producer = new Queue(queue.name, { ...real.queueOptions, connection: link.address }).on('error', () => {});
    onTestFinished(() => producer.close().then(() => link.stop()));
    const runs: unknown[] = [];
    startWorker(
      ({ name, stalledCounter, attemptsMade }) => name === 'pay' && runs.push([stalledCounter, attemptsMade]),
    );
    await waitForState(await producer.add('earlier', {}), 'completed');

    link.dropReplies();
    const added = producer.add('pay', {}, options);
    await expect.poll(() => runs).toHaveLength(1);
    await expect.poll(() => queue.getActiveCount()).toBe(0);
    link.cut();
    link.routeTo(real.socketPath);
    await added;
    await waitForState(await queue.add('later', {}), 'completed');
    expect(runs).toEqual(Array.from({ length: count }, () => [0, 0]));
  });

  test('fails instead with maxStalledCount: 0', async () => {
    const job = await queue.add('pay', {});
    await expire(`${(await take()).id}:lock`);
    let runs = 0;
    startWorker(() => (runs += 1), { stalledInterval: 20, maxStalledCount: 0 });
    await waitForState(job, 'failed');
    expect(runs).toBe(0);
  });
});

describe.each(['completed', 'failed'])('a %s job', (state) => {
  const jobId = 'order-42';

  test('blocks its jobId until it is removed', async () => {
    await queue.add('pay', 1, { jobId });
    await finish(await take(), state);
    await queue.add('pay', 2, { jobId });
    expect(await queue.getJobState(jobId)).toBe(state);
    expect(await queue.getJob(jobId)).toMatchObject({ data: 1 });
    await queue.remove(jobId);
    await queue.add('pay', 3, { jobId });
    expect(await waitingData()).toEqual([3]);
  });

  test.each([
    ['removeOnComplete', 'completed'],
    ['removeOnFail', 'failed'],
  ])('frees its jobId with %s only if it %s', async (option, removedState) => {
    await queue.add('pay', 1, { jobId, [option]: true });
    await finish(await take(), state);
    await queue.add('pay', 2, { jobId });
    expect(await waitingData()).toEqual(state === removedState ? [2] : []);
  });

  test('frees its deduplication id in simple mode', async () => {
    const options = { deduplication: { id: 'sync' } };
    await queue.add('sync', 1, options);
    await queue.add('sync', 2, options);
    const job = await take();
    await queue.add('sync', 3, options);
    await finish(job, state);
    await queue.add('sync', 4, options);
    expect(await waitingData()).toEqual([4]);
  });
});

test.each([
  ['42', 'Custom Id cannot be integers'],
  ['order:42', 'Custom Id cannot contain :'],
])('the jobId %s is rejected', async (jobId, message) => {
  await expect(queue.add('pay', {}, { jobId })).rejects.toThrow(message);
});

describe('deduplication', () => {
  test('throttles until the ttl runs out, even after the job has finished', async () => {
    const options = { deduplication: { id: 'sync', ttl: HOUR } };
    await queue.add('sync', 1, options);
    await finish(await take(), 'completed');
    await queue.add('sync', 2, options);
    await expire('de:sync');
    await queue.add('sync', 3, options);
    expect(await waitingData()).toEqual([3]);
  });

  test('debounces by replacing the job and restarting its delay', async () => {
    const options = { delay: HOUR, deduplication: { id: 'sync', ttl: HOUR, extend: true, replace: true } };
    const timestamp = (await queue.add('sync', 1, options)).timestamp + 1000;
    const { id } = await queue.add('sync', 2, { ...options, timestamp });
    expect(await queue.getDelayed()).toMatchObject([{ data: 2 }]);
    expect(Number(await real.call('ZSCORE', queue.toKey('delayed'), id!)) / 4096).toBe(timestamp + HOUR);
  });

  test('runs the latest update afterwards with keepLastIfActive', async () => {
    const options = { deduplication: { id: 'sync', keepLastIfActive: true } };
    await queue.add('sync', 1, options);
    const job = await take();
    await queue.add('sync', 2, options);
    await queue.add('sync', 3, options);
    expect(await waitingData()).toEqual([]);
    await finish(job, 'completed');
    expect(await waitingData()).toEqual([3]);
  });

  test('reports the blocking job’s id, and accepts a new job once the key is removed', async () => {
    const options = { deduplication: { id: 'sync' } };
    const { id } = await queue.add('sync', 1, options);
    expect(await queue.getDeduplicationJobId('sync')).toBe(id);
    await queue.removeDeduplicationKey('sync');
    await queue.add('sync', 2, options);
    expect(await waitingData()).toEqual([1, 2]);
  });
});

describe('retrying', () => {
  test('does not happen by default, even when a new worker starts', async () => {
    const { id } = await queue.add('pay', {});
    await finish(await take(), 'failed');
    startWorker(() => null);
    await waitForState(await queue.add('later', {}), 'completed');
    expect(await queue.getFailed(0, 99)).toMatchObject([{ id, failedReason: 'declined', attemptsStarted: 1 }]);
  });

  test.each([
    ['job.retry()', 1, (job: Job) => job.retry()],
    ['queue.retryJobs()', 1, () => queue.retryJobs()],
    ['resetAttemptsMade', 3, (job: Job) => job.retry('failed', { resetAttemptsMade: true })],
  ])('with %s restores %i of 3 attempts', async (_, extra, retry) => {
    const job = await queue.add('pay', {}, { attempts: 3 });
    let runs = 0;
    startWorker(() => {
      runs += 1;
      throw new Error('declined');
    });
    await waitForState(job, 'failed');
    await retry(job);
    await waitForState(job, 'failed');
    expect(runs).toBe(3 + extra);
  });

  test.each([
    [{ removeOnFail: true }, 'Missing key for job'],
    [{ attempts: 2, backoff: HOUR }, 'is not in the failed state'],
  ])('is refused after one failure with %o', async (options, message) => {
    const job = await queue.add('pay', {}, options);
    await finish(await take(), 'failed');
    await expect(job.retry()).rejects.toThrow(message);
  });

  test('can rerun a completed job', async () => {
    const job = await queue.add('pay', 1);
    await finish(await take(), 'completed');
    await job.retry('completed');
    expect(await waitingData()).toEqual([1]);
  });
});

describe('the payment example', () => {
  const source = readFileSync('examples/retry-a-payment.js', 'utf8');
  const withoutLookup = source.replace(/^.*await isPaidOrPending.*\n/m, '');
  const withoutEither = withoutLookup.replace('reference: id, key', 'reference: id');
  const withoutKey = source.replace('reference: id, key', 'reference: id');
  const ignoringPending = withoutKey.replace(" || status === 'pending'", '');

  test.each([
    ['once without its key, because its lookup counts the pending payment', withoutKey, 1],
    ['twice without its key if its lookup ignores the pending payment', ignoringPending, 2],
    ['once without its lookup', withoutLookup, 1],
    ['twice without its lookup or its key', withoutEither, 2],
  ])('charges %s', async (_, edited, charges) => {
    const { lines } = await run({ ...DEFAULT_SETTINGS, files: [{ name: 'main', source: edited }] });
    expect(lines.at(-1)?.text).toBe(`runs: 2, charges: ${charges}`);
  });
});
