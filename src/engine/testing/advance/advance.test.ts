import { Redis } from 'ioredis';
import { afterEach, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { createRedis } from '../create-redis.ts';

const HOUR = 3_600_000;
const DAY = 24 * HOUR;
const START = Date.UTC(2030, 0, 1);

let redis;
beforeEach(() => {
  vi.useFakeTimers({ now: START });
  redis = createRedis();
});
afterEach(async () => {
  await redis.close();
  vi.useRealTimers();
});

describe.each(['bullmq-4', 'bullmq-5', 'bullmq'])('with %s', (version) => {
  async function startApp(handler, options = {}) {
    const { Queue, QueueEvents, Worker } = await import(version);
    const connection = { ...redis.connection, ...options };
    const parts = [
      new Queue('mail', { connection }),
      new Worker('mail', handler, { connection }),
      new QueueEvents('mail', { connection }),
    ];
    for (const part of parts) part.on('error', () => {});
    onTestFinished(() => parts.forEach((part) => void part.close(true).catch(() => {})));
    return parts[0];
  }

  test('runs a daily job on time for a month, and skips almost every poll', async () => {
    const times = [];
    const queue = await startApp(async () => void times.push(Date.now()));
    const daily = { pattern: '0 9 * * *', tz: 'UTC' };
    await (queue.upsertJobScheduler?.('digest', daily) ?? queue.add('digest', {}, { repeat: daily }));
    const commands = vi.spyOn(setTimeout.clock, 'setTimeout');
    await redis.advance(30 * DAY);
    expect(times).toEqual(Array.from({ length: 30 }, (_, day) => START + day * DAY + 9 * HOUR));
    expect(Date.now()).toBe(START + 30 * DAY);
    // Lock renewal alone would start a timer every 7.5 seconds.
    expect(commands.mock.calls.length).toBeLessThan((30 * DAY) / 7500 / 100);
  });

  test.each([
    ['with a command timeout', { commandTimeout: 60_000 }, 0],
    ['with a socket timeout', { socketTimeout: 60_000 }, 0],
    ['after the date is set back', {}, -100 * DAY],
  ])('keeps skipping %s', async (_, options, jump) => {
    const times = [];
    const queue = await startApp(async () => void times.push(Date.now()), options);
    await redis.advance(1000);
    vi.setSystemTime(Date.now() + jump);
    const job = await queue.add('reminder', {}, { delay: HOUR });
    const timers = vi.spyOn(setTimeout.clock, 'setTimeout');
    await redis.advance(6 * HOUR);
    expect(times).toEqual([job.timestamp + HOUR]);
    expect(timers.mock.calls.length).toBeLessThan(400);
  });

  test('leaves the next clock alone when a test ends in the middle of a call', async () => {
    const times = [];
    const queue = await startApp(async () => void times.push(Date.now()));
    setInterval(() => {}, 60_000);
    const abandoned = redis.advance(DAY);
    await new Promise((resolve) => setTimeout(resolve, HOUR));
    vi.useRealTimers();
    vi.useFakeTimers({ now: START + HOUR });
    await queue.add('reminder', {}, { delay: HOUR });
    await redis.advance(1000);
    await abandoned;
    await redis.advance(2 * HOUR);
    expect(times).toEqual([START + 2 * HOUR]);
  });

  test('fires the application’s interval exactly, and keeps skipping while it uses Redis', async () => {
    const queue = await startApp(async () => {});
    const client = new Redis(redis.connection);
    onTestFinished(() => client.disconnect());
    const ticks = [];
    setInterval(() => {
      ticks.push(Date.now() - START);
      void client.incr('heartbeat');
    }, 10_000);
    await queue.add('reminder', {}, { delay: HOUR });
    const timers = vi.spyOn(setTimeout.clock, 'setTimeout');
    await redis.advance(6 * HOUR);
    expect(ticks).toEqual(Array.from({ length: 6 * 360 }, (_, index) => (index + 1) * 10_000));
    expect(timers.mock.calls.length).toBeLessThan(200);
    expect(await queue.getCompletedCount()).toBe(1);
  });
});

test('never skips the application’s own blocking reads', async () => {
  const client = new Redis(redis.connection);
  onTestFinished(() => client.disconnect());
  let timeouts = 0;
  const poll = () => client.bzpopmin('bull:mail:marker', 5).then(() => ((timeouts += 1), poll()));
  poll().catch(() => {});
  await redis.advance(HOUR);
  expect(timeouts).toBe(720);
});

test('says why it cannot run', async () => {
  for (const ms of [-1, NaN, Infinity, '5', undefined])
    await expect(redis.advance(ms)).rejects.toThrow('needs a number');
  await Promise.all([redis.advance(1), expect(redis.advance(1)).rejects.toThrow('already running')]);
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  await expect(redis.advance(1)).rejects.toThrow('needs a fake Date');
  vi.useRealTimers();
  await expect(redis.advance(1)).rejects.toThrow('needs fake timers');
});

test('rejects with an error that a timer throws, and still moves the clock', async () => {
  setTimeout(() => {
    throw new Error('Oops');
  }, HOUR);
  await expect(redis.advance(DAY)).rejects.toThrow('Oops');
  expect(Date.now()).toBe(START + DAY);
});
