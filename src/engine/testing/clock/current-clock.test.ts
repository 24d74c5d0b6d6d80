import { setTimeout as sleep } from 'node:timers/promises';
import { Redis } from 'ioredis';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { createRedis } from '../create-redis.ts';

const MINUTE = 60_000;

describe.each(['bullmq-4', 'bullmq-5', 'bullmq'])('a worker of %s', (version) => {
  let redis, queue, worker;

  async function start(handler) {
    const { Queue, Worker } = await import(version);
    redis = createRedis();
    queue = new Queue('mail', { connection: redis.connection });
    worker = new Worker('mail', handler, { connection: redis.connection }).on('error', () => {});
  }

  /** Waits under real timers until the worker has checked for stalled jobs and is blocked, waiting for a job. */
  async function untilWorkerIsIdle() {
    const client = new Redis(redis.connection);
    const isIdle = async () =>
      (await client.exists('bull:mail:stalled-check')) && (await client.info('clients')).includes('blocked_clients:1');
    await vi.waitUntil(isIdle, { timeout: 20_000, interval: 5 }).finally(() => client.disconnect());
  }

  afterEach(async () => {
    vi.useRealTimers();
    await Promise.all([worker.close(true), queue.close()]);
    await redis.close();
  });

  test('runs a job on time that it began waiting for under real timers', async () => {
    const times = [];
    await start(async () => void times.push(Date.now()));
    const job = await queue.add('reminder', {}, { delay: MINUTE });
    await untilWorkerIsIdle();
    vi.useFakeTimers();
    await vi.advanceTimersByTimeAsync(2 * MINUTE);
    expect(times).toEqual([job.timestamp + MINUTE]);
  });

  test('fails the test with the cause when it loses a lock because its timers are real', async () => {
    await start(() => new Promise((resolve) => setTimeout(resolve, MINUTE)));
    await untilWorkerIsIdle();
    vi.useFakeTimers();
    await queue.add('export', {});
    await expect(vi.advanceTimersByTimeAsync(2 * MINUTE)).rejects.toThrow('was started under real timers');
  });

  test('runs its jobs and keeps their locks on the next test’s fake clock', async () => {
    vi.useFakeTimers({ now: Date.UTC(2030, 0, 1) });
    await start(() => new Promise((resolve) => setTimeout(resolve, 45_000)));
    for (const minutes of [5, 10]) await queue.add('report', {}, { delay: minutes * MINUTE });
    await vi.advanceTimersByTimeAsync(7 * MINUTE);
    const now = Date.now();
    vi.useRealTimers();
    await sleep(10);
    vi.useFakeTimers({ now });
    await vi.advanceTimersByTimeAsync(3 * MINUTE + 45_000);
    expect(await queue.getCompletedCount()).toBe(2);
  });
});
