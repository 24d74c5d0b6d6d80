/** Replays the figure's arrivals on real BullMQ workers. The test owns the clock, so a busy machine changes nothing. */
import { queueCommands, Simulator } from '#engine/redis/index.ts';
import { RealRedis } from '#tests/helpers/real-redis.ts';
import { Queue, Worker } from 'bullmq';
import { mean } from 'd3-array';
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { DURATION, JOBS, listArrivals, runQueue } from './run.ts';
import { TYPICAL_SEED } from './scenario.ts';

let real;
beforeAll(async () => {
  real = await RealRedis.start();
});
afterAll(() => real.stop());

/** Jumps from each arrival or finish to the next, and returns the jobs in the order in which BullMQ started them. */
async function replay(arrivals, workerCount, concurrency) {
  await real.call('FLUSHALL');
  const [pending, running, starts] = [[...arrivals], [], []];
  let [now, unfinished] = [0, 0];
  function handle({ name, data }) {
    starts.push({ member: name, wait: now - data.added });
    return new Promise((finish) => running.push({ end: now + DURATION, finish }));
  }
  const queue = new Queue('mail', real.queueOptions);
  const workers = Array.from(
    { length: workerCount },
    () => new Worker('mail', handle, { ...real.queueOptions, concurrency, skipStalledCheck: true }),
  );
  onTestFinished(() => Promise.all([queue.close(), ...workers.map((worker) => worker.close(true))]));
  await Promise.all(workers.map((worker) => worker.waitUntilReady()));

  while (pending.length > 0 || running.length > 0) {
    if (pending[0]?.added <= (running[0]?.end ?? Infinity)) {
      const { member, added, priority } = pending.shift();
      [now, unfinished] = [added, unfinished + 1];
      await queue.add(member, { added }, { priority });
    } else {
      const { end, finish } = running.shift();
      [now, unfinished] = [end, unfinished - 1];
      finish();
    }
    // The clock stands still until the workers have taken every job that they have room for, and no more.
    const expected = Math.min(unfinished, workerCount * concurrency);
    await vi.waitFor(async () => expect([running.length, await queue.getActiveCount()]).toEqual([expected, expected]), {
      interval: 2,
      timeout: 20_000,
    });
  }
  expect(await queue.getCompletedCount()).toBe(JOBS);
  return starts;
}

test.each([
  ['two workers', 2, 1, false, '9.4'],
  ['three workers', 3, 1, false, '1.3'],
  ['two workers with priorities', 2, 1, true, '9.4'],
  ['one worker with a concurrency of 2', 1, 2, false, '9.4'],
])('with %s, every job waits as long as in the figure', async (_, workers, concurrency, hasPriorities, average) => {
  const settings = { isRandom: true, workers: workers * concurrency, hasPriorities, seed: TYPICAL_SEED };
  const simulator = new Simulator({ commands: queueCommands });
  const { jobs } = runQueue((...words) => simulator.call(...words.map(String)), settings);

  const starts = await replay(listArrivals(settings), workers, concurrency);
  expect(starts).toEqual(jobs.map(({ member, added, started }) => ({ member, wait: started - added })));
  expect(mean(starts, ({ wait }) => wait).toFixed(1)).toBe(average);
});
