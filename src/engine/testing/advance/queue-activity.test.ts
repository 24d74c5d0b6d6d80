import { Redis } from 'ioredis';
import { afterEach, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { createRedis } from '../create-redis.ts';

const MINUTE = 60_000;

let redis;
beforeEach(() => {
  vi.useFakeTimers();
  redis = createRedis();
});
afterEach(async () => {
  await redis.close();
  vi.useRealTimers();
});

describe.each(['bullmq-4', 'bullmq-5', 'bullmq'])('with %s', (version) => {
  async function startWorker(handler, options = {}) {
    const { Worker } = await import(version);
    const worker = new Worker('mail', handler, { connection: { ...redis.connection, ...options } }).on(
      'error',
      () => {},
    );
    onTestFinished(() => void worker.close(true).catch(() => {}));
    return worker;
  }

  test.each([
    ['its own token', () => 'token', {}],
    ['tokens like BullMQ’s', (id, count) => `${id}:${count}`, {}],
    ['auto-pipelining', () => 'token', { enableAutoPipelining: true }],
  ])('runs every poll of a getNextJob() loop with %s', async (_, createToken, options) => {
    await startWorker(async () => {});
    const worker = await startWorker(null, options);
    const start = Date.now();
    const times = [];
    void (async () => {
      while (Date.now() - start < 5 * MINUTE) {
        await worker.getNextJob(createToken(worker.id, times.length));
        times.push(Date.now() - start);
      }
    })();
    await redis.advance(60 * MINUTE);
    expect(times).toEqual(Array.from({ length: 61 }, (_time, index) => index * 5000));
  });

  test('keeps skipping while the application writes keys that look like a queue’s', async () => {
    await startWorker(async () => {});
    const client = new Redis(redis.connection);
    onTestFinished(() => client.disconnect());
    setInterval(() => {
      void client
        .pipeline()
        .rpush('users:active', 'ada')
        .hset('users:meta', 'state', 'is:active')
        .zadd('users:delayed', Date.now() * 4096, 'ada')
        .set('bull:mail:last-seen', 'bull:mail:1', 'EX', 30)
        .eval("redis.call('INCR', KEYS[1])", 1, 'users:stalled-check')
        .exec();
    }, MINUTE);
    const timers = vi.spyOn(setTimeout.clock, 'setTimeout');
    await redis.advance(120 * MINUTE);
    // Lock renewal alone would start 960 timers.
    expect(timers.mock.calls.length).toBeLessThan(400);
  });
});
