/** What producers, running jobs and the starter's digest do at different moments of an outage. */
import { Queue, Worker } from 'bullmq';
import { Redis } from 'ioredis';
import { expect, onTestFinished, test, vi } from 'vitest';
import { MINUTE } from '#lib/time.ts';
import { scheduleDigest } from '../../../examples/starter/src/producer.js';
import { loadRecipe } from '../../helpers/recipe.ts';
import { startOnFakeClock, tick } from './fake-clock.ts';

const connectionOptions = loadRecipe('connection-settings');

function start() {
  const { redis, own } = startOnFakeClock();
  vi.setSystemTime('2030-01-01T00:00Z');
  return { redis, own, options: connectionOptions(redis.connection) };
}

/** Calls `add()`, and returns its error and how many seconds it took to fail. */
async function timeFailure(queue) {
  const calledAt = Date.now();
  let failure;
  queue.add('email', {}).catch(({ message }) => {
    failure = { message, seconds: Math.round((Date.now() - calledAt) / 1000) };
  });
  await tick(8 * MINUTE);
  return failure;
}

// ioredis counts retries for each connection, and rejects everything that it holds at every 21st.
test.each([
  [0, 238],
  [200, 38],
  [235, 3],
  [240, 418],
])('by default, an add() that is called %i s into an outage fails after %i s', async (at, seconds) => {
  const { redis, own } = start();
  const queue = own(new Queue('mail', { connection: redis.connection }));
  await queue.waitUntilReady();
  redis.stop();
  await tick(at * 1000);
  expect(await timeFailure(queue)).toEqual({ message: expect.stringContaining('max retries'), seconds });
});

test.each([0, 1, 10, 240, 700])(
  'the recipe’s first add() fails immediately %i s into an outage, and so does one in the next outage',
  async (at) => {
    const { redis, own, options } = start();
    const queue = own(new Queue('mail', { connection: options.producer }));
    await queue.waitUntilReady();
    for (let outage = 0; outage < 2; outage++) {
      redis.stop();
      await tick(at * 1000);
      expect(await timeFailure(queue)).toMatchObject({ seconds: 0 });
      await redis.start();
      await tick(20_000);
      expect(await queue.count()).toBe(0);
    }
  },
);

// The client tries to reconnect after about 10, 18 and 38 seconds, and the lock may already be 15 seconds old.
test.each([
  { seconds: 9, at: 14, runs: 1 },
  { seconds: 11, at: 1, runs: 1 },
  { seconds: 11, at: 14, runs: 2 },
  { seconds: 19, at: 1, runs: 2 },
])('an outage of $seconds s that begins $at s into a job gives $runs run(s)', async ({ seconds, at, runs }) => {
  const { redis, own, options } = start();
  await own(new Queue('mail', { connection: options.producer })).add('export', {});
  const handler = vi.fn(() => new Promise((resolve) => setTimeout(resolve, 80_000)));
  own(new Worker('mail', handler, { connection: options.worker }));
  await tick(at * 1000);
  redis.stop();
  await tick(seconds * 1000);
  await redis.start();
  await tick(3 * MINUTE);
  expect(handler).toHaveBeenCalledTimes(runs);
});

test.each([
  { at: 1, seconds: 1, wait: 58 },
  { at: 2, seconds: 39, wait: 79 },
  { at: 5, seconds: 276, wait: 19 },
])(
  'the digest is back $wait s after an outage of $seconds s that begins $at s after a check',
  async ({ at, seconds, wait }) => {
    const { redis, own, options } = start();
    const queue = own(new Queue('mail', { connection: options.producer }));
    // The same timer as in the starter's main.js.
    const ensureDigest = () => scheduleDigest(queue, 'team@example.com');
    await ensureDigest();
    setInterval(() => ensureDigest().catch(() => {}), MINUTE);
    await tick(at * 1000);
    const admin = new Redis(redis.connection);
    onTestFinished(() => admin.disconnect());
    await admin.flushall();
    admin.disconnect();
    redis.stop();
    await tick(seconds * 1000);
    await redis.start();

    const observer = own(new Queue('mail', { connection: redis.connection }));
    await tick((wait - 1) * 1000);
    expect(await observer.getJobSchedulersCount()).toBe(0);
    await tick(2000);
    expect(await observer.getJobSchedulersCount()).toBe(1);
  },
);
