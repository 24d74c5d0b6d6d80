/** How restarts and repairs treat a schedule's `limit`, `startDate` and `immediately`, with a worker and a fake clock. */
import * as four from 'bullmq-4';
import * as five from 'bullmq-5';
import { afterEach, beforeEach, describe, expect, vi } from 'vitest';
import { DAY, HOUR } from '#lib/time.ts';
import { direct, test as deploymentTest } from '../../helpers/deployment.ts';
import { BULLMQ_VERSIONS } from '../../helpers/lived-in-queue.ts';
import { loadRecipe } from '../../helpers/recipe.ts';
import { recreateScheduler, recreateWithinLimit } from '../../helpers/remedies.ts';
import { advanceToHour, currentHour, timeAt } from './fake-hours.ts';
import { at, HOURLY } from './mixed-queue.ts';
import { RecordedQueue } from './recorded-queue.ts';

const ID = 'instalments';
const TEMPLATE = { name: 'instalment', data: { loan: 7 }, opts: { attempts: 2, removeOnComplete: true } };
const SCHEDULES = { pattern: HOURLY, every: { every: HOUR, startDate: at('01:00') } };
const LIMIT = 5;
const ON_TIME = [1, 2, 3, 4, 5];
const OVERRUN = [1, 2, 3, 4, 5, 6, 7, 8, 9];

const upsertIfChanged = loadRecipe('fix-upsert-if-changed');
const listKeys = async ({ queue }) => (await queue.getJobSchedulers()).map(({ key }) => key);

/** Returns a function that advances the clock to an hour of the day, and lists the hours of the instalments so far. */
function createClock({ queue, worker }) {
  const hours = [];
  // A `completed` event could arrive after the queue looks idle and the clock has moved on.
  worker.on('active', ({ name }) => name === TEMPLATE.name && hours.push(currentHour()));
  return (end: number) => advanceToHour(queue, end).then(() => hours);
}

beforeEach(() => void vi.setSystemTime(timeAt(0.5)));
afterEach(() => vi.useRealTimers());

describe.each(BULLMQ_VERSIONS)('BullMQ $version', ({ version, bullmq }) => {
  const test = deploymentTest.extend({
    shop: async ({ app }, provide) => provide(await RecordedQueue.start(app, bullmq)),
    runUntil: async ({ shop }, provide) => provide(createClock(shop)),
  });
  const fifthRun = `repeat:${ID}:${timeAt(5)}`;

  describe.each(Object.entries(SCHEDULES))('a schedule with %s and a limit of five', (option, schedule) => {
    const add = ({ records, queue }) => records.addScheduler(queue, ID, { ...schedule, limit: LIMIT }, TEMPLATE);
    const restart = ({ records, queue }) => upsertIfChanged(queue, ...records.schedulers.get(ID));
    const restartAndUpsert = ({ records, queue }) => queue.upsertJobScheduler(...records.schedulers.get(ID));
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

    test.for([false, true])(
      'survives drain(%s) finding its run behind other jobs, except on BullMQ 5, where it must be recreated',
      async (includesDelayed, { shop, runUntil }) => {
        await add(shop);
        await runUntil(2.5);
        // The 03:00 run becomes due during the first job, and joins the queue behind the third.
        const steps = { first: () => vi.setSystemTime(timeAt(3)), second: () => shop.queue.drain(includesDelayed) };
        const started = [];
        shop.onStart = ({ name }) => started.push(name) && steps[name]?.();
        await shop.queue.addBulk(['first', 'second', 'third'].map((name) => ({ name, data: {} })));
        await shop.untilIdle();
        if (version === 'latest') {
          expect(started).toEqual(['first', 'second', TEMPLATE.name]);
          expect(await runUntil(10)).toEqual(ON_TIME);
          return;
        }
        expect(started).toEqual(['first', 'second', undefined]);
        expect(await runUntil(5.5)).toEqual([1, 2]);

        await recreate(shop);
        await restart(shop);
        expect(await runUntil(10)).toEqual([1, 2, 6, 7, 8]);
      },
    );

    test('gets its full limit back at the next restart if the code still has it', async ({ shop, runUntil }) => {
      await add(shop);
      await runUntil(4.5);
      await recreateScheduler(shop.queue, ID, { limit: 1 });
      await restart(shop);
      expect(await runUntil(10)).toHaveLength(4 + LIMIT);
    });

    test('exceeds a lowered limit if the app always upserts it at startup', async ({ shop, runUntil }) => {
      await add(shop);
      await runUntil(2.5);
      await recreate(shop);
      await runUntil(4.5);
      await restartAndUpsert(shop);
      expect(await runUntil(10)).toHaveLength(4 + 3);
    });

    test('starts counting again if the app restarts after Redis has lost it', async ({ shop, runUntil }) => {
      await add(shop);
      await runUntil(2.5);
      await shop.evict('repeat', 'delayed', `repeat:${ID}`, `repeat:${ID}:${timeAt(3)}`);
      await restart(shop);
      expect(await runUntil(10)).toHaveLength(2 + LIMIT);
    });

    test('counts a run that fails every attempt towards its limit', async ({ shop, runUntil }) => {
      shop.onStart = ({ id }) => id === `repeat:${ID}:${timeAt(2)}` && Promise.reject(new Error('declined'));
      await add(shop);
      expect(await runUntil(7)).toEqual([1, 2, 2, 3, 4, 5]);
      expect(shop.records.done.filter((name) => name === TEMPLATE.name)).toHaveLength(LIMIT - 1);
    });

    describe('after a restart has reset its count', () => {
      test.beforeEach(async ({ shop, runUntil }) => {
        await add(shop);
        await runUntil(2.5);
        await restartAndUpsert(shop);
      });

      test('runs seven times if later restarts only skip the upsert', async ({ shop, runUntil }) => {
        await restart(shop);
        expect(await runUntil(10)).toHaveLength(2 + LIMIT);
      });

      test('runs five times if it is recreated with the runs that are left', async ({ shop, runUntil }) => {
        await runUntil(3.5);
        await recreate(shop);
        await runUntil(4.5);
        await restart(shop);
        expect(await runUntil(10)).toHaveLength(LIMIT);
      });

      test('runs five times if it is removed when no runs are left', async ({ shop, runUntil }) => {
        while (shop.records.countRunsLeft(ID) > 0) await runUntil(currentHour() + 0.5);
        expect(await shop.queue.removeJobScheduler(ID)).toBe(true);
        expect(await runUntil(10)).toHaveLength(LIMIT);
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

describe.each([HOURLY, { every: HOUR }])('a job in BullMQ 5 with a limit of five and repeat: %j', (schedule) => {
  const repeat = { ...schedule, limit: LIMIT };
  const test = deploymentTest.extend({
    async shop({ app }, provide) {
      app.bullmq = five;
      const server = await app.server();
      await provide({ queue: app.queue(direct(server)), worker: app.worker(direct(server)) });
    },
    runUntil: async ({ shop }, provide) => provide(createClock(shop)),
  });
  const add = async ({ queue }, changes = {}) =>
    (await queue.add(TEMPLATE.name, TEMPLATE.data, { ...TEMPLATE.opts, repeat: { ...repeat, ...changes } }))
      .repeatJobKey;
  const restart = async (shop, key, changes = {}) => (await listKeys(shop)).includes(key) || add(shop, changes);

  test('runs seven times if it is passed to upsertIfChanged(), because its limit isn’t stored', async ({
    shop,
    runUntil,
  }) => {
    const key = await add(shop);
    await runUntil(2.5);
    expect((await shop.queue.getJobScheduler(key)).limit).toBeUndefined();
    await upsertIfChanged(shop.queue, key, repeat, TEMPLATE);
    expect(await runUntil(10)).toHaveLength(2 + LIMIT);
  });

  test('starts again if a restart adds it after its last run', async ({ shop, runUntil }) => {
    await add(shop);
    await runUntil(5.5);
    await add(shop);
    expect(await runUntil(12)).toHaveLength(2 * LIMIT);
  });

  test('runs five times if each restart skips the add, even after its last run', async ({ shop, runUntil }) => {
    const key = await add(shop);
    for (const hour of [0.5, 2.5, 5.5, 7.5]) {
      await runUntil(hour);
      expect(await listKeys(shop)).toEqual([key]);
      await restart(shop, key);
    }
    expect(await runUntil(9)).toEqual(ON_TIME);
  });

  test.for([
    ['its limit', { limit: 1 }, [1, 2, 3]],
    [
      'its interval',
      { limit: 3, ...(schedule.every ? { every: 2 * HOUR } : { pattern: '0 */2 * * *' }) },
      [1, 2, 4, 6, 8],
    ],
  ])(
    'follows only the new schedule if it is removed before %s changes',
    async ([, changes, hours], { shop, runUntil }) => {
      const oldKey = await add(shop);
      await runUntil(2.5);
      await shop.queue.removeJobScheduler(oldKey);
      const key = await add(shop, changes);
      await runUntil(4.5);
      await restart(shop, key, changes);
      expect(await runUntil(11)).toEqual(hours);
      expect(await listKeys(shop)).toEqual([key]);
    },
  );
});
