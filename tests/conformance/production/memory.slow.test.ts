import { Queue, Worker, type Job, type JobsOptions, type QueueOptions, type WorkerOptions } from 'bullmq';
import { Redis } from 'ioredis';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test, vi } from 'vitest';
import { RealRedis } from '../../helpers/real-redis.ts';

/** Confirms the outcomes of the `full-memory` figure, and the advice in its lesson, with BullMQ on a real server. */

const OOM = /OOM command not allowed/;
const HOUR = 3_600_000;
const TOKEN = 'token';
const POLLING = { timeout: 50_000, interval: 10 };

let real: RealRedis;
let redis: Redis;
let queue: Queue;
let worker: Worker;
const clients: (Queue | Worker)[] = [];

beforeAll(async () => {
  // Sampling every key makes LRU exact. Latency histograms would allocate memory on each command's first use.
  real = await RealRedis.start(
    null,
    '--maxmemory-samples',
    '64',
    '--lazyfree-lazy-eviction',
    'no',
    '--latency-tracking',
    'no',
  );
  redis = new Redis(real.socketPath);
});
afterAll(async () => {
  await redis.quit();
  await real.stop();
});
beforeEach(async () => {
  await redis.flushall('SYNC');
  await redis.config('RESETSTAT');
  await setPolicy('noeviction');
  queue = await openQueue();
  worker = await openWorker();
});
afterEach(async () => {
  vi.restoreAllMocks();
  await setLimit(0);
  await Promise.all(clients.splice(0).map((client) => client.close()));
});

async function track<T extends Queue | Worker>(client: T): Promise<T> {
  clients.push(client);
  await client.waitUntilReady();
  return client;
}

const openQueue = (options: Partial<QueueOptions> = {}): Promise<Queue> =>
  track(new Queue('mail', { ...real.queueOptions, ...options }));
/** A worker that only takes a job when asked. */
const openWorker = (options: Partial<WorkerOptions> = {}): Promise<Worker> =>
  track(new Worker('mail', null, { ...real.queueOptions, lockDuration: HOUR, ...options }));
const take = async (by = worker): Promise<Job> => (await by.getNextJob(TOKEN, { block: false }))!;
const complete = (job: Job, result = ''): Promise<unknown> => job.moveToCompleted(result, TOKEN, false);
const payload = (kilobytes: number): string => 'x'.repeat(kilobytes * 1000);
const setLimit = (bytes: number): Promise<unknown> => redis.config('SET', 'maxmemory', bytes);
const setPolicy = (policy: string): Promise<unknown> => redis.config('SET', 'maxmemory-policy', policy);
const readInfo = async (field: string): Promise<number> =>
  Number(new RegExp(`^${field}:(\\d+)`, 'm').exec(await redis.info())![1]);
const sizeOf = async (name: string): Promise<number> =>
  Number(await redis.memory('USAGE', queue.toKey(name), 'SAMPLES', 0));

function advanceClock(ms: number): void {
  const now = Date.now() + ms;
  vi.spyOn(Date, 'now').mockReturnValue(now);
}

async function runJobs(count: number, options: JobsOptions = {}, data = ''): Promise<void> {
  for (let done = 0; done < count; done++) {
    await queue.add('email', data, options);
    await complete(await take());
  }
}

/** Leaves Redis far enough over its limit that shrinking client buffers cannot bring it back under. */
async function fillWithFinishedJobs(): Promise<void> {
  await runJobs(20, {}, payload(250));
  await setLimit((await readInfo('used_memory')) - 2_000_000);
  await expect(queue.add('email', {})).rejects.toThrow(OOM);
}

/** Makes a large key look unused for an hour, then writes until `allkeys-lru` evicts something. */
async function evict(name: string, write = (): Promise<unknown> => runJobs(1, {}, payload(20))): Promise<void> {
  const key = queue.toKey(name);
  await setPolicy('allkeys-lru');
  await redis.restore(key, 0, await redis.dumpBuffer(key), 'REPLACE', 'IDLETIME', 3600);
  await setLimit((await readInfo('used_memory')) + 100_000);
  while ((await readInfo('evicted_keys')) === 0) await write();
  await setLimit(0);
  expect(await redis.exists(key)).toBe(0);
}

describe('noeviction', () => {
  test('finished jobs pile up until new ones are refused, and nothing is lost', async () => {
    await queue.add('invoice', { total: 5 }, { jobId: 'invoice', delay: HOUR });
    await setLimit((await readInfo('used_memory')) + 2_000_000);
    await expect(runJobs(100, {}, payload(50))).rejects.toThrow(OOM);
    expect(await readInfo('evicted_keys')).toBe(0);
    expect((await queue.getJob('invoice'))?.data).toEqual({ total: 5 });
  });

  test('the same jobs fit with a retention limit', async () => {
    await setLimit((await readInfo('used_memory')) + 2_000_000);
    await runJobs(100, { removeOnComplete: 4 }, payload(50));
    expect(await queue.getCompletedCount()).toBe(4);
  });

  test('jobs cannot be scheduled or taken until the limit is raised, although PING works', async () => {
    await queue.add('waiting', {});
    await setLimit(1);
    await expect(queue.add('later', {}, { delay: HOUR })).rejects.toThrow(OOM);
    await expect(take()).rejects.toThrow(OOM);
    expect(await redis.ping()).toBe('PONG');
    await redis.config('SET', 'maxmemory', '2gb');
    expect((await take()).name).toBe('waiting');
    expect(await queue.getDelayedCount()).toBe(0);
  });

  test('a new client can count and clean a full server, and a stuck worker then resumes', async () => {
    await queue.add('invoice', {}, { delay: HOUR });
    await runJobs(20, {}, payload(250));
    await queue.add('waiting', {});
    await setLimit((await readInfo('used_memory')) - 2_000_000);
    const handler = vi.fn(async () => {});
    const onError = vi.fn();
    await track(new Worker('mail', handler, { ...real.queueOptions, runRetryDelay: 10 }).on('error', onError));
    await vi.waitFor(() => expect(String(onError.mock.lastCall)).toMatch(OOM), POLLING);
    const rescuer = await openQueue();
    expect(await rescuer.getJobCounts()).toMatchObject({ completed: 20, waiting: 1 });
    expect(await rescuer.clean(0, 1000, 'completed')).toHaveLength(20);
    await vi.waitFor(() => expect(handler).toHaveBeenCalledOnce(), POLLING);
    await queue.add('later', {}, { delay: HOUR });
    expect(await queue.getDelayedCount()).toBe(2);
  });

  test('clean() itself is refused if no job is old enough to delete', async () => {
    await fillWithFinishedJobs();
    await expect(queue.clean(HOUR, 1000, 'completed')).rejects.toThrow(OOM);
  });

  test('new retention frees nothing until a delayed job comes due and finishes', async () => {
    await queue.add('invoice', {}, { delay: HOUR });
    await fillWithFinishedJobs();
    const tidy = await openWorker({ removeOnComplete: { count: 4 } });
    await expect(queue.add('email', {}, { removeOnComplete: 4 })).rejects.toThrow(OOM);
    advanceClock(2 * HOUR);
    await complete(await take(tidy));
    expect(await queue.getCompletedCount()).toBe(4);
    await queue.add('email', {});
  });

  test('a running job can finish on a full server', async () => {
    await queue.add('export', {}, { removeOnComplete: 4 });
    const job = await take();
    await fillWithFinishedJobs();
    await complete(job);
    expect(await queue.getCompletedCount()).toBe(4);
  });
});

describe('eviction', () => {
  test.each(['allkeys-lru', 'volatile-lru'])('BullMQ warns about %s until the policy changes', async (policy) => {
    const warn = vi.spyOn(console, 'warn').mockImplementation(() => {});
    await setPolicy(policy);
    await (await openQueue()).add('email', {});
    await setPolicy('noeviction');
    await openQueue();
    expect(warn.mock.calls).toEqual([[`IMPORTANT! Eviction policy is ${policy}. It should be "noeviction"`]]);
  });

  test('a delayed job whose hash is evicted runs with empty data and completes', async () => {
    await queue.add('invoice', payload(1000), { jobId: 'invoice', delay: HOUR });
    await evict('invoice');
    advanceClock(2 * HOUR);
    const job = await take();
    expect([job.id, job.name, job.data]).toEqual(['invoice', undefined, {}]);
    await complete(job);
    expect(await job.getState()).toBe('completed');
  });

  test('a running job whose hash is evicted cannot complete', async () => {
    await queue.add('export', payload(1000), { jobId: 'export' });
    const job = await take();
    await evict('export');
    await expect(complete(job)).rejects.toThrow('Missing key for job export');
  });

  test('a finished job whose hash is evicted is still counted', async () => {
    await runJobs(1, { jobId: 'old' }, payload(1000));
    await evict('old');
    expect(await redis.zscore(queue.toKey('completed'), 'old')).not.toBeNull();
  });

  test('a cache in another database evicts the delayed set, whose jobs must be removed before their ids are reused', async () => {
    // Long ids make the set large enough to be the only key evicted.
    const ids = Array.from({ length: 50 }, (_, index) => payload(10) + index);
    for (const jobId of ids) await queue.add('invoice', {}, { jobId, delay: HOUR });
    await real.call('SELECT', '1');
    let entries = 0;
    await evict('delayed', () => real.call('SET', `cache:${entries++}`, payload(10)));
    advanceClock(2 * HOUR);
    const jobId = ids[0]!;
    await queue.add('again', {}, { jobId });
    expect(await take()).toBeUndefined();
    await queue.remove(jobId);
    await queue.add('again', {}, { jobId });
    expect((await take()).name).toBe('again');
  });

  test('volatile-lru evicts a lock and still refuses jobs, and the unlocked job runs again', async () => {
    await queue.add('export', {}, { jobId: 'export' });
    const job = await take();
    await setPolicy('volatile-lru');
    await fillWithFinishedJobs();
    await expect(complete(job)).rejects.toThrow('Missing lock for job export');
    await setLimit(0);
    await setPolicy('noeviction');
    await (await openWorker({ stalledInterval: 20 })).startStalledCheckTimer();
    await vi.waitFor(async () => expect(await job.getState()).toBe('waiting'), POLLING);
    expect((await take()).id).toBe('export');
  });
});

describe('retention', () => {
  test('an age limit is only applied when another job completes', async () => {
    const options = { removeOnComplete: { age: 3600 } };
    await runJobs(3, options);
    expect(await redis.ttl(queue.toKey('1'))).toBe(-1);
    advanceClock(2 * HOUR);
    await queue.add('email', {}, options);
    await (await take()).moveToFailed(new Error('bounced'), TOKEN);
    expect(await queue.getCompletedCount()).toBe(3);
    await runJobs(1, options);
    expect(await queue.getJobCounts()).toMatchObject({ completed: 1, failed: 1 });
  });

  test('removeOnFail limits failed jobs, and clean() removes the rest', async () => {
    worker = await openWorker({ removeOnFail: { count: 2 } });
    for (let failed = 0; failed < 3; failed++) {
      await queue.add('email', {});
      await (await take()).moveToFailed(new Error('bounced'), TOKEN);
    }
    expect(await queue.clean(0, 1000, 'failed')).toEqual(['2', '3']);
  });

  test('true on a job and a count of 0 on a worker both leave older jobs alone', async () => {
    await runJobs(3);
    await runJobs(1, { removeOnComplete: true });
    worker = await openWorker({ removeOnComplete: { count: 0 } });
    await runJobs(1);
    expect(await queue.getCompletedCount()).toBe(3);
  });

  test('a count removes the whole excess in one script', async () => {
    await queue.addBulk(Array.from({ length: 1100 }, () => ({ name: 'email', data: {} })));
    await Promise.all(Array.from({ length: 1100 }, async () => complete(await take())));
    await runJobs(1, { removeOnComplete: 2 });
    expect(await queue.getCompletedCount()).toBe(2);
  });

  test('queue defaults do not reach existing jobs, and a job’s option overrides the worker’s', async () => {
    await queue.add('email', {});
    await openQueue({ defaultJobOptions: { removeOnComplete: true } });
    await complete(await take());
    worker = await openWorker({ removeOnComplete: { count: 1 } });
    await runJobs(1, { removeOnComplete: false });
    expect(await queue.getCompletedCount()).toBe(2);
  });

  test('removeOnComplete: true on a worker breaks the script', async () => {
    worker = await openWorker({ removeOnComplete: true as never });
    await expect(runJobs(1)).rejects.toThrow("attempt to index field 'keepJobs'");
  });

  test('return values outlive their jobs in the events stream, up to maxLen', async () => {
    async function returnLargeValues(): Promise<number> {
      for (let done = 0; done < 30; done++) {
        await queue.add('email', {}, { removeOnComplete: true });
        await complete(await take(), payload(20));
      }
      return sizeOf('events');
    }
    expect(await returnLargeValues()).toBeGreaterThan(600_000);
    expect(await redis.hget(queue.toKey('meta'), 'opts.maxLenEvents')).toBe('10000');
    queue = await openQueue({ streams: { events: { maxLen: 10 } } });
    expect(await returnLargeValues()).toBeLessThan(200_000);
  });

  test('a job that carries an id is far smaller than one that carries a document', async () => {
    await queue.add('email', { userId: 1 }, { delay: HOUR });
    await queue.add('email', payload(10), { delay: HOUR });
    expect(await sizeOf('2')).toBeGreaterThan(10 * (await sizeOf('1')));
  });
});

describe('cleaning', () => {
  test('clean() spares recent jobs and frees the ids of the others', async () => {
    await runJobs(1, { jobId: 'old' });
    advanceClock(2 * HOUR);
    await runJobs(1, { jobId: 'recent' });
    expect(await queue.clean(HOUR, 1000, 'completed')).toEqual(['old']);
    for (const jobId of ['old', 'recent']) await queue.add('email', {}, { jobId });
    expect((await queue.getWaiting()).map(({ id }) => id)).toEqual(['old']);
  });

  test('deleting the completed set strands hashes, which removeOrphanedJobs() finds', async () => {
    await runJobs(3);
    await redis.del(queue.toKey('completed'));
    expect(await queue.clean(0, 1000, 'completed')).toEqual([]);
    expect(await queue.removeOrphanedJobs()).toBe(3);
  });

  test.each(['drain', 'obliterate'] as const)('%s() deletes jobs that have not run', async (method) => {
    await queue.add('email', {});
    await queue[method]();
    expect(await take()).toBeUndefined();
  });
});
