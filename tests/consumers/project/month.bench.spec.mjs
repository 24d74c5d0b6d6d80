/** Times `advance()` with a daily job, and a day of advancing the timers to compare it with. */
import { createRedis } from '@time-delay-priority/testing';
import { Queue, Worker } from 'bullmq';
import { expect, test, vi } from 'vitest';

const DAY = 86_400_000;

test.each([
  ['advance', 30, false],
  ['advance', 365, false],
  ['advance', 30, true],
  ['timers', 1, false],
])('%s for %i days (with a ten-second interval: %s)', { timeout: 120_000 }, async (method, days, hasInterval) => {
  vi.useFakeTimers({ now: Date.UTC(2030, 0, 1) });
  const { connection, advance, close } = createRedis();
  const send = vi.fn();
  const queue = new Queue('digest', { connection });
  const worker = new Worker('digest', send, { connection });
  await queue.upsertJobScheduler('digest', { pattern: '0 9 * * *', tz: 'UTC' });
  if (hasInterval) setInterval(() => {}, 10_000);
  await (method === 'advance' ? advance : vi.advanceTimersByTimeAsync)(days * DAY);
  expect(send).toHaveBeenCalledTimes(days);
  await Promise.all([worker.close(), queue.close()]);
  await close();
  vi.useRealTimers();
});
