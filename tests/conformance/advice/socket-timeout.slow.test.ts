/** The recommended timeout takes minutes to repeat, so this runs on a fake clock. A shorter one doesn't always repeat. */
import { Worker } from 'bullmq';
import { Worker as Worker5 } from 'bullmq-5';
import { expect, onTestFinished, test, vi } from 'vitest';
import { createRedis } from '#engine/testing/index.ts';

async function countTimeouts(WorkerClass, at) {
  vi.useFakeTimers();
  const redis = createRedis();
  const worker = new WorkerClass('mail', async () => {}, {
    connection: { ...redis.connection, socketTimeout: 30_000 },
  });
  onTestFinished(async () => {
    await worker.close(true);
    await redis.close();
    vi.useRealTimers();
  });
  let timeouts = 0;
  worker.on('error', ({ message }) => (timeouts += Number(message.includes('Socket timeout'))));
  await vi.advanceTimersByTimeAsync(at);
  redis.stop();
  await redis.start();
  await vi.advanceTimersByTimeAsync(300_000);
  return timeouts;
}

test.each([10, 4000])('socketTimeout keeps firing on BullMQ 5 after a connection drops at %i ms', async (at) => {
  expect(await countTimeouts(Worker5, at)).toBeGreaterThan(5);
});

test('socketTimeout doesn’t fire on ioredis 6 after a connection drops', async () => {
  expect(await countTimeouts(Worker, 2000)).toBe(0);
});
