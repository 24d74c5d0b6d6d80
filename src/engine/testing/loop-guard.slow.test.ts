import { Queue, Worker } from 'bullmq';
import { Redis } from 'ioredis';
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { createRedis } from './create-redis.ts';

const realSetTimeout = setTimeout;
let redis, queue, worker;

function startWorker(handler, options = {}) {
  worker = new Worker('scans', handler, { connection: redis.connection, ...options });
}

beforeEach(() => {
  vi.useFakeTimers();
  vi.spyOn(console, 'warn').mockImplementation(() => {});
  redis = createRedis();
  queue = new Queue('scans', { connection: redis.connection });
});
afterEach(async () => {
  await Promise.all([worker.close(), queue.close()]);
  await redis.close();
  vi.useRealTimers();
  vi.restoreAllMocks();
});

test('rejects a command in a loop that waits for a delayed job', async () => {
  startWorker(async () => {});
  const job = await queue.add('scan', {}, { delay: 100 });
  const poll = async () => {
    while (!(await job.isCompleted()));
  };
  await expect(poll()).rejects.toThrow('endless loop');
});

test('fails advance() when a handler polls in a transaction, although the worker catches the error', async () => {
  const client = new Redis(redis.connection);
  onTestFinished(() => client.disconnect());
  startWorker(async () => {
    while (!(await client.multi().get('ready').exec())[0][1]);
  });
  await queue.add('scan', {});
  await expect(redis.advance(1000)).rejects.toThrow('A Redis command seems to be in an endless loop');
});

test('stops a job that keeps adding itself, and names its queue', async () => {
  startWorker(() => queue.add('again', {}).then(() => {}));
  await queue.add('first', {});
  await expect(redis.advance(1000)).rejects.toThrow('A job in the queue scans seems to be in an endless loop');
  expect(await queue.getJobCounts('wait', 'active', 'failed')).toEqual({ wait: 0, active: 0, failed: 1 });
}, 180_000);

test('runs a chain of 12,500 jobs in which each adds the next', async () => {
  startWorker(async ({ data }) => void (data.page < 12_500 && (await queue.add('scan', { page: data.page + 1 }))));
  await queue.add('scan', { page: 1 });
  await redis.advance(0);
  expect(await queue.getCompletedCount()).toBe(12_500);
}, 180_000);

test('lets real timers fire and prints a hint while a job keeps adding itself, without moving the clock', async () => {
  const start = Date.now();
  const times = new Set();
  let hasTimedOut = false;
  realSetTimeout(() => (hasTimedOut = true), 1600);
  startWorker(async () => {
    times.add(Date.now());
    if (!hasTimedOut || console.warn.mock.calls.length === 0) await queue.add('again', {});
  });
  await queue.add('first', {});
  await vi.advanceTimersByTimeAsync(1000);
  expect(times).toEqual(new Set([start]));
  expect(console.warn).toHaveBeenCalledExactlyOnceWith(expect.stringContaining('look for an endless loop'));
});

test('runs 10,000 jobs at one instant', async () => {
  const start = Date.now();
  const times = [];
  startWorker(async () => void times.push(Date.now() - start));
  await queue.addBulk(Array.from({ length: 10_000 }, () => ({ name: 'scan', data: {}, opts: { delay: 500 } })));
  await redis.advance(1000);
  expect([times.length, new Set(times)]).toEqual([10_000, new Set([500])]);
}, 180_000);

test('answers a finite run of empty fetches without a timer', async () => {
  startWorker(null);
  for (let count = 0; count < 25; count += 1)
    expect(await worker.getNextJob('token', { block: false })).toBeUndefined();
});
