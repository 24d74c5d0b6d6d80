/** Checks the scheduler lessons' warnings, and their fixes, with BullMQ on a real server. */
import { once } from 'node:events';
import { Queue, Worker, type RepeatOptions } from 'bullmq';
import { afterAll, beforeAll, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { HOUR } from '#lib/time.ts';
import { RealRedis } from '#tests/helpers/real-redis.ts';

const HOURLY = { pattern: '0 * * * *', tz: 'UTC' };
const NIGHTLY = { pattern: '30 2 * * *', tz: 'Europe/Berlin' };

let real: RealRedis;
let queue: Queue;
let worker: Worker;
beforeAll(async () => {
  real = await RealRedis.start();
  queue = new Queue('mail', real.queueOptions);
  worker = new Worker('mail', null, real.queueOptions);
});
beforeEach(async () => {
  await real.call('FLUSHALL');
});
afterAll(async () => {
  vi.useRealTimers();
  await Promise.all([worker.close(), queue.close()]);
  await real.stop();
});

/** Times in this file are `MM-DDThh:mm` in 2026, UTC. */
async function nextRun(): Promise<string> {
  return new Date((await queue.getJobScheduler('digest'))!.next!).toISOString().slice(5, 16);
}

async function upsertAt(time: string, repeat: RepeatOptions): Promise<string> {
  vi.setSystemTime(`2026-${time}Z`);
  await queue.upsertJobScheduler('digest', repeat);
  return nextRun();
}

async function runAt(time: string): Promise<string> {
  vi.setSystemTime(`2026-${time}Z`);
  const job = await worker.getNextJob('token', { block: false });
  await job!.moveToCompleted('sent', 'token', false);
  return nextRun();
}

test('an upsert just after the clocks go forward loses a run', async () => {
  expect(await upsertAt('03-28T12:00', NIGHTLY)).toBe('03-29T01:30');
  expect(await upsertAt('03-29T01:10', NIGHTLY)).toBe('03-30T00:30');
});

test('an upsert just after the clocks go back repeats a run', async () => {
  await upsertAt('10-24T12:00', NIGHTLY);
  expect(await runAt('10-25T00:30')).toBe('10-26T01:30');
  expect(await upsertAt('10-25T01:10', NIGHTLY)).toBe('10-25T01:30');
});

test('an upsert loses a cron run that is 25 minutes overdue', async () => {
  await upsertAt('01-05T20:45', HOURLY);
  expect(await upsertAt('01-05T21:25', HOURLY)).toBe('01-05T22:00');
  expect(await queue.count()).toBe(1);
});

test('an idle worker promotes a due job in a paused queue, so the next upsert adds a second one', async () => {
  await queue.pause();
  // The worker sleeps until the due time, and changing the mocked clock doesn't wake it, so keep that sleep short.
  await upsertAt('01-05T21:59:59.950', HOURLY);
  const idle = new Worker('mail', async () => {}, { ...real.queueOptions, drainDelay: 0.05 });
  onTestFinished(() => idle.close());
  await once(idle, 'drained');
  expect(await queue.getJobCounts('wait', 'delayed')).toEqual({ wait: 0, delayed: 1 });

  vi.setSystemTime('2026-01-05T22:05Z');
  await expect.poll(() => queue.getWaitingCount(), { timeout: 10_000 }).toBe(1);
  expect(await upsertAt('01-05T22:05', HOURLY)).toBe('01-05T23:00');
  expect(await queue.getJobCounts('wait', 'delayed')).toEqual({ wait: 1, delayed: 1 });
});

test('after ZREM, a pattern cannot be upserted until its slot has passed', async () => {
  await upsertAt('01-05T20:45', HOURLY);
  const [job] = await queue.getDelayed();
  await real.call('ZREM', 'emq:mail:delayed', job!.id!);
  await expect(upsertAt('01-05T20:50', HOURLY)).rejects.toThrow('job ID already exists');
  expect(await upsertAt('01-05T21:01', HOURLY)).toBe('01-05T22:00');
});

test('a new tz moves the next run', async () => {
  expect(await upsertAt('01-05T12:00', NIGHTLY)).toBe('01-06T01:30');
  expect(await upsertAt('01-05T12:00', { ...NIGHTLY, tz: 'UTC' })).toBe('01-06T02:30');
});

test.each([{ offset: HOUR / 2 }, { startDate: '2026-01-05T22:30Z' }])(
  '%j moves an interval only after removal',
  async (change) => {
    await upsertAt('01-05T21:00', { every: HOUR });
    await runAt('01-05T21:00');
    expect(await upsertAt('01-05T21:40', { every: HOUR, ...change })).toBe('01-05T22:00');
    await queue.removeJobScheduler('digest');
    expect(await upsertAt('01-05T21:40', { every: HOUR, ...change })).toBe('01-05T22:30');
  },
);

test.each([
  { isRemoved: false, next: '01-06T08:30' },
  { isRemoved: true, next: '01-05T18:30' },
])('a changed interval resumes at $next after an outage (removed first: $isRemoved)', async ({ isRemoved, next }) => {
  await upsertAt('01-05T14:30', { every: 24 * HOUR });
  await runAt('01-05T14:30');
  if (isRemoved) await queue.removeJobScheduler('digest');
  await upsertAt('01-05T15:30', { every: HOUR });
  await runAt('01-05T15:30');
  expect(await runAt('01-05T18:00')).toBe(next);
});
