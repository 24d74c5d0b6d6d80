/** How “Recreate a scheduler” treats `limit`, `startDate` and `immediately`, with a worker running and a fake clock. */
import * as four from 'bullmq-4';
import * as five from 'bullmq-5';
import { afterEach, beforeEach, describe, expect, vi } from 'vitest';
import { DAY, HOUR } from '#lib/time.ts';
import { direct, test as deploymentTest, until } from '../../helpers/deployment.ts';
import { BULLMQ_VERSIONS } from '../../helpers/lived-in-queue.ts';
import { loadRecipe } from '../../helpers/recipe.ts';
import { recreateScheduler, recreateWithinLimit } from '../../helpers/remedies.ts';
import { at, HOURLY } from './mixed-queue.ts';
import { RecordedQueue } from './recorded-queue.ts';

const ID = 'instalments';
const TEMPLATE = { name: 'instalment', data: { loan: 7 }, opts: { attempts: 2, removeOnComplete: true } };
const SCHEDULES = { pattern: HOURLY, every: { every: HOUR, startDate: at('01:00') } };
const LIMIT = 5;
const ON_TIME = [1, 2, 3, 4, 5];
const OVERRUN = [1, 2, 3, 4, 5, 6, 7, 8, 9];

const upsertIfChanged = loadRecipe('fix-upsert-if-changed');
const timeAt = (hour: number) => at('00:00') + hour * HOUR;
const currentHour = () => (Date.now() - at('00:00')) / HOUR;

/**
 * Returns a function that advances the clock to an hour of the day, and lists the hours of the instalments so far.
 * @param countSlowRuns how many active jobs the clock should not wait for
 */
function createClock({ queue, worker }, countSlowRuns = () => 0) {
  const hours = [];
  // A `completed` event could arrive after the queue looks idle and the clock has moved on.
  worker.on('active', ({ name }) => name === TEMPLATE.name && hours.push(currentHour()));
  return async (end: number) => {
    for (let hour = currentHour(); hour <= end; hour += 0.5) {
      vi.setSystemTime(timeAt(hour));
      // The worker sleeps in real time, so an ordinary job has to wake it.
      const { id } = await queue.add('wake-up', {});
      await until(async () => (await queue.getJobState(id)) === 'completed');
      await until(async () => (await queue.getJobCountByTypes('waiting', 'active')) === countSlowRuns());
    }
    return hours;
  };
}

/** The handler in `limit-begins-anew.mdx`, which records each run's id before it does the work. */
function countRuns(work) {
  const recorded = new Set();
  return async (job) => {
    if (!recorded.has(job.id) && recorded.size >= LIMIT) return;
    recorded.add(job.id);
    await work(job);
  };
}

beforeEach(() => void vi.setSystemTime(timeAt(0.5)));
afterEach(() => vi.useRealTimers());

describe.each(BULLMQ_VERSIONS)('BullMQ $version', ({ bullmq }) => {
  const test = deploymentTest.extend({
    shop: async ({ app }, provide) => provide(await RecordedQueue.start(app, bullmq)),
    runUntil: async ({ shop }, provide) => provide(createClock(shop)),
  });
  const fifthRun = `repeat:${ID}:${timeAt(5)}`;

  describe.each(Object.entries(SCHEDULES))('a schedule with %s and a limit of five', (option, schedule) => {
    const add = ({ records, queue }) => records.addScheduler(queue, ID, { ...schedule, limit: LIMIT }, TEMPLATE);
    const restart = ({ records, queue }) => upsertIfChanged(queue, ...records.schedulers.get(ID));
    const recreate = ({ records, queue }, changes = {}) =>
      recreateWithinLimit(records, ID, (lowered) => recreateScheduler(queue, ID, { ...changes, ...lowered }));

    test.for([
      ['nine times with the same limit', ({ queue }) => recreateScheduler(queue, ID), OVERRUN],
      ['five times with a lower limit', recreate, ON_TIME],
    ])('runs %s when it is recreated after a ZREM', async ([, repair, hours], { shop, runUntil }) => {
      await add(shop);
      await runUntil(4.5);
      await shop.server.call('ZREM', 'bull:mail:delayed', fifthRun);
      await repair(shop);
      await restart(shop);
      expect(await runUntil(11)).toEqual(hours);
    });

    test('gets its full limit back at the next restart if the code still has it', async ({ shop, runUntil }) => {
      await add(shop);
      await runUntil(4.5);
      await recreateScheduler(shop.queue, ID, { limit: 1 });
      await restart(shop);
      expect(await runUntil(10)).toHaveLength(4 + LIMIT);
    });

    describe.each([
      ['lost jobs are restored', (shop) => shop.restore()],
      ['the app restarts', restart],
    ])('with a handler that counts its runs, if it loses the repeat set and %s', (_, repair) => {
      /** Runs the schedule until three runs past its limit, and expects only the first five to have done their work. */
      async function expectFivePayments(shop, runUntil, beforePaying, afterLastRun = () => {}) {
        const started = new Set();
        const paid = [];
        const handler = countRuns(async (job) => {
          await beforePaying([...started].indexOf(job.id) + 1, job);
          paid.push(job.id);
        });
        shop.onStart = (job) => job.name === TEMPLATE.name && started.add(job.id) && handler(job);
        shop.records.countedByHandler.add(ID);
        await add(shop);
        await runUntil(2.5);
        await shop.evict('repeat');
        // The pending run is still in the delayed set.
        await runUntil(3.5);
        await repair(shop);
        await restart(shop);
        await runUntil(9);
        afterLastRun();
        await shop.untilIdle();
        expect(started.size).toBe(3 + LIMIT);
        expect(paid).toEqual([...started].slice(0, LIMIT));
      }

      test.for([
        ['first', 1],
        ['last', LIMIT],
      ])('does its work five times when the %s run is retried', async ([, failingRun], { shop, runUntil }) => {
        const attempts = [];
        await expectFivePayments(shop, runUntil, (run, { attemptsMade }) => {
          if (run !== failingRun) return;
          attempts.push(attemptsMade);
          if (attemptsMade === 0) throw new Error('declined');
        });
        expect(attempts).toEqual([0, 1]);
      });

      test('does its work five times when later runs overlap the last one', async ({ shop }) => {
        const { promise, resolve } = Promise.withResolvers();
        let slowRuns = 0;
        shop.worker.concurrency = 2;
        const runUntil = createClock(shop, () => slowRuns);
        async function holdLastRun(run) {
          if (run !== LIMIT) return;
          slowRuns += 1;
          await promise;
        }
        await expectFivePayments(shop, runUntil, holdLastRun, resolve);
      });
    });

    test.for([
      ['the delayed set', ['delayed']],
      ['its run’s hash', [fifthRun]],
      ['its own hash', [`repeat:${ID}`]],
      ['both sets and both hashes', ['repeat', 'delayed', `repeat:${ID}`, fifthRun]],
    ])('runs five times, at its usual times, after it loses %s', async ([, keys], { shop, runUntil }) => {
      await add(shop);
      await runUntil(4.5);
      await shop.evict(...keys);
      await shop.restore();
      await restart(shop);
      expect(await runUntil(7)).toEqual(ON_TIME);
    });

    test('runs five times through two changes of interval, each followed by a restart', async ({ shop, runUntil }) => {
      await add(shop);
      for (const [hour, interval] of [
        [1.5, 2],
        [4.5, 3],
      ]) {
        await runUntil(hour);
        const changes = option === 'pattern' ? { pattern: `0 */${interval} * * *` } : { every: interval * HOUR };
        await recreate(shop, changes);
        shop.records.editSchedule(ID, changes);
        await restart(shop);
      }
      expect(await runUntil(15)).toEqual([1, 2, 4, 6, 9]);
    });

    test.for([
      ['it is recreated', recreate],
      ['lost jobs are restored', (shop) => shop.restore()],
    ])('stays finished if %s after its last run, and the app restarts', async ([, repair], { shop, runUntil }) => {
      await add(shop);
      await runUntil(5.5);
      const finished = await shop.queue.getJobScheduler(ID);
      await repair(shop);
      // Without this entry, any server that still has the full limit would start the schedule again.
      expect(await shop.queue.getJobScheduler(ID)).toEqual({ ...finished, iterationCount: LIMIT });
      await restart(shop);
      expect(await runUntil(7)).toEqual(ON_TIME);
    });
  });

  describe('a schedule whose interval is shortened while its next run is due at 06:00', () => {
    test.for([
      ['waits for that run if startDate is the saved next', 6, [6, 8]],
      ['runs from an earlier startDate, and not at 06:00 too', 1, [1, 3, 5, 7]],
      ['runs only once at 06:00 if the new interval lands on it', 2, [2, 4, 6, 8]],
      ['runs once immediately if startDate has passed, and counts from then', -5, [0.5, 2.5, 4.5, 6.5]],
    ])('%s', async ([, startHour, hours], { shop, runUntil }) => {
      await shop.records.addScheduler(shop.queue, ID, { every: DAY, startDate: timeAt(6) }, TEMPLATE);
      await recreateScheduler(shop.queue, ID, { every: 2 * HOUR, startDate: timeAt(startHour) });
      expect(await runUntil(8)).toEqual(hours);
    });
  });

  describe.each([
    [['repeat'], [5]],
    [['repeat', 'delayed'], []],
  ])('a cron schedule with immediately that loses %j but not its run’s hash', (keys, pendingRun) => {
    const schedule = { ...HOURLY, immediately: true };
    const EARLIER = [0.5, 1, 2, 3, 4];

    async function loseKeys(shop, runUntil) {
      await shop.records.addScheduler(shop.queue, ID, schedule, TEMPLATE);
      await runUntil(4.5);
      await shop.evict(...keys);
    }

    test('stops again without an error if it is recreated with immediately', async ({ shop, runUntil }) => {
      await loseKeys(shop, runUntil);
      await shop.queue.upsertJobScheduler(ID, schedule, TEMPLATE);
      expect(await runUntil(7)).toEqual([...EARLIER, 4.5, ...pendingRun]);
    });

    test('carries on without immediately, once the upsert is repeated after that run’s due time', async ({
      shop,
      runUntil,
    }) => {
      await loseKeys(shop, runUntil);
      await expect(shop.restore()).rejects.toThrow('job ID already exists');
      await runUntil(5.5);
      await shop.restore();
      await upsertIfChanged(shop.queue, ID, schedule, TEMPLATE);
      expect(await runUntil(7)).toEqual([...EARLIER, ...pendingRun, 6, 7]);
    });
  });
});

// BullMQ 6 has no `repeat` option.
describe.each([
  { version: '5.81.6', bullmq: five },
  { version: '4.18.3', bullmq: four },
])('BullMQ $version', ({ bullmq }) => {
  describe.each([HOURLY, { every: HOUR }])('a job with a limit of five and repeat: %j', (schedule) => {
    deploymentTest.for([
      ['nine times when it is added again with the same limit', [LIMIT], OVERRUN],
      ['five times when it is added again with a lower limit', [1], ON_TIME],
      ['five times with a lower limit, even if a restart adds it again with the full one', [1, LIMIT], ON_TIME],
    ])('runs %s', async ([, limits, hours], { app }) => {
      app.bullmq = bullmq;
      const server = await app.server();
      const queue = app.queue(direct(server));
      const runUntil = createClock({ queue, worker: app.worker(direct(server)) });
      const add = (limit) => queue.add(TEMPLATE.name, {}, { repeat: { ...schedule, limit } });
      const { repeatJobKey: id } = await add(LIMIT);
      await runUntil(4.5);

      const [run] = await queue.getDelayed();
      await server.call('ZREM', 'bull:mail:delayed', run.id);
      // BullMQ 4 has no schedulers, and a leftover hash would block the add.
      await (bullmq === five ? queue.removeJobScheduler(id) : server.call('DEL', `bull:mail:${run.id}`));
      await queue.remove(run.id);
      for (const limit of limits) await add(limit);
      expect(await runUntil(11)).toEqual(hours);
    });
  });
});
