import { promisify } from 'node:util';
import { afterEach, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { createRedis } from '../create-redis.ts';

const HOUR = 3_600_000;
const TIMERS = ['Date', 'setTimeout', 'clearTimeout', 'setInterval', 'clearInterval'];

describe.each([
  ['fake', [...TIMERS, 'setImmediate', 'clearImmediate']],
  ['real', TIMERS],
])('with a %s setImmediate', (_, toFake) => {
  let redis;
  beforeEach(() => {
    vi.useFakeTimers({ toFake });
    redis = createRedis();
  });
  afterEach(async () => {
    await redis.close();
    vi.useRealTimers();
  });

  test.each(['bullmq-4', 'bullmq-5', 'bullmq'])('runs a job on time with auto-pipelining, on %s', async (version) => {
    const { Queue, Worker } = await import(version);
    const connection = { ...redis.connection, enableAutoPipelining: true };
    const queue = new Queue('mail', { connection });
    const worker = new Worker('mail', (job) => job.updateProgress(50), { connection });
    for (const part of [queue, worker]) {
      part.on('error', () => {});
      onTestFinished(() => void part.close(true).catch(() => {}));
    }
    const { id, timestamp } = await queue.add('reminder', {}, { delay: HOUR });
    await redis.advance(2 * HOUR);
    expect(await queue.getJob(id)).toMatchObject({ processedOn: timestamp + HOUR, finishedOn: timestamp + HOUR });
  });

  test('leaves the application’s own immediates alone', async () => {
    const callback = vi.fn();
    setImmediate(callback, 'kept');
    clearImmediate(setImmediate(callback, 'cancelled'));
    await redis.advance(0);
    expect(callback.mock.calls).toEqual([['kept']]);
    vi.useRealTimers();
    expect(await promisify(setImmediate)('real')).toBe('real');
  });
});
