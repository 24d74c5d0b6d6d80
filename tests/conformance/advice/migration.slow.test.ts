/** The field notes' steps for upgrading to BullMQ 6, on a queue that already holds data. */
import * as four from 'bullmq-4';
import * as five from 'bullmq-5';
import { Queue, Worker, type Job } from 'bullmq';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { BULLMQ_VERSIONS, COUNTS, LivedInQueue, OVERDUE } from '../../helpers/lived-in-queue.ts';
import { ADVICE_TEXT } from './advice-text.ts';
import { migrateFromBullMQ } from './migration-steps.ts';

const WAITING = COUNTS.wait + Object.keys(OVERDUE).length;
const ONE_SCHEDULE_REPLACED = ['delayed → gone', 'new → delayed', 'new → repeat', 'repeat → gone'];
const HOUR = 3_600_000;
const DAY = 24 * HOUR;
/** These dates are in the past, so none of the queue's other delayed jobs become due. */
const at = (day: number, time: string): number => Date.parse(`2020-01-0${day}T${time}Z`);

let app: LivedInQueue, upgraded: Queue;
beforeAll(async () => {
  app = await LivedInQueue.start(five);
  upgraded = new Queue('mail', app.options);
});
beforeEach(() => app.reset());
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllEnvs();
});
afterAll(() => upgraded.close().then(() => app.stop()));

function startUpgradedWorker(): Worker {
  const worker = new Worker('mail', null, { ...app.options, skipStalledCheck: true });
  onTestFinished(() => worker.close());
  return worker;
}

/** Runs every job that becomes due up to `end`, each at its due time. */
async function runUntil(worker: Worker, end: number): Promise<{ time: number; job: Job }[]> {
  const runs = [];
  for (;;) {
    const job = await worker.getNextJob('token', { block: false });
    if (job) {
      runs.push({ time: Date.now(), job });
      await job.moveToCompleted(null, 'token', false);
      continue;
    }
    const [, score] = await app.redis.zrange('bull:mail:delayed', 0, 0, 'WITHSCORES');
    const next = Math.floor(Number(score) / 4096);
    if (next > end) return runs;
    vi.setSystemTime(next);
  }
}

async function addRepeatable(bullmq, repeat, options = {}): Promise<void> {
  await app.redis.del('bull:mail:wait', 'bull:mail:prioritized');
  vi.stubEnv('TZ', 'America/New_York');
  vi.setSystemTime(at(1, '14:37'));
  const old = new bullmq.Queue('mail', app.options);
  await old.add('digest', { list: 7 }, { repeat, attempts: 3, priority: 4, ...options });
  await old.close();
}

async function findOldKey(): Promise<string> {
  const entries = await app.queue.getRepeatableJobs();
  // The queue's own schedulers are all due years after this file's fake clock.
  return entries.toSorted((a, b) => a.next - b.next)[0].key;
}

async function migrate(repeat): Promise<void> {
  await migrateFromBullMQ(app.queue, { key: await findOldKey(), id: 'digest', oldCode: { repeat } });
}

describe.each([
  ['4.18.3', four],
  ['5.81.6', five],
])('a repeatable job from BullMQ %s', (_, bullmq) => {
  describe.each([
    ['is new', at(1, '14:37')],
    ['has already run', at(3, '08:00')],
  ])('that %s', (__, migrateAt) => {
    test.each([
      [{ pattern: '0 9 * * *', tz: 'Europe/Berlin' }, {}],
      [{ pattern: '0 9 * * *', utc: true }, {}],
      [{ cron: '0 9 * * *' }, {}],
      [{ pattern: '0 9 * * *', endDate: at(5, '00:00') }, { jobId: 'custom' }],
      // With `immediately`, version 4 runs at the wrong time of day, so there is nothing to preserve.
      ...(bullmq === five ? [[{ pattern: '0 9 * * *', immediately: true }, {}]] : []),
      [{ every: DAY }, {}],
      [{ every: DAY, limit: 4 }, {}],
      [{ every: DAY, immediately: true }, {}],
    ])('runs at the same times and with the same data after migrating: %j', async (repeat, options) => {
      async function runUpToMigration(): Promise<Worker> {
        await app.reset();
        await addRepeatable(bullmq, repeat, options);
        const worker = app.startWorker();
        await runUntil(worker, migrateAt);
        vi.setSystemTime(migrateAt);
        return worker;
      }
      const unmigrated = await runUntil(await runUpToMigration(), at(8, '00:00'));
      expect(unmigrated.length).toBeGreaterThan(1);

      await runUpToMigration();
      const changes = await app.changesFrom(() => migrate(repeat));
      expect(Object.values(changes).toSorted()).toEqual(ONE_SCHEDULE_REPLACED);
      const runs = await runUntil(startUpgradedWorker(), at(8, '00:00'));
      expect(runs.map(({ time }) => new Date(time))).toEqual(unmigrated.map(({ time }) => new Date(time)));
      for (const { job } of runs) {
        expect(job).toMatchObject({ name: 'digest', data: { list: 7 }, opts: { attempts: 3, priority: 4 } });
      }
    });
  });
});

test.each([
  ['4.18.3', four],
  ['5.81.6', five],
])('the repeat option of BullMQ %s aligns an interval to the clock', async (_, bullmq) => {
  await addRepeatable(bullmq, { every: HOUR });
  const runs = await runUntil(app.startWorker(), at(1, '16:59'));
  expect(runs.map(({ time }) => time)).toEqual([at(1, '15:00'), at(1, '16:00')]);
});

test.each(BULLMQ_VERSIONS)(
  'a scheduler in BullMQ $version counts an interval from its creation',
  async ({ bullmq }) => {
    await app.redis.del('bull:mail:wait', 'bull:mail:prioritized');
    vi.setSystemTime(at(1, '14:37'));
    const queue = new bullmq.Queue('mail', app.options);
    const worker = new bullmq.Worker('mail', null, { ...app.options, skipStalledCheck: true });
    onTestFinished(() => Promise.all([queue.close(), worker.close()]));
    await queue.upsertJobScheduler('digest', { every: HOUR });
    const runs = await runUntil(worker, at(1, '16:59'));
    expect(runs.map(({ time }) => time)).toEqual([at(1, '14:37'), at(1, '15:37'), at(1, '16:37')]);
  },
);

test('removeRepeatableByKey() can leave the pending job behind', async () => {
  await addRepeatable(four, { every: DAY }, { jobId: 'custom' });
  await runUntil(app.startWorker(), at(3, '08:00'));
  const key = await findOldKey();
  expect(await app.changesFrom(() => app.queue.removeRepeatableByKey(key))).toEqual({
    [`mail:repeat:${key}`]: 'repeat → gone',
  });
});

test.each([{ pattern: '0 9 * * *' }, { every: DAY }])(
  'after the upgrade, an entry from BullMQ 5 runs alongside its replacement until it is removed: %j',
  async (repeat) => {
    await addRepeatable(five, repeat);
    await runUntil(app.startWorker(), at(3, '00:00'));
    const key = await findOldKey();
    await upgraded.upsertJobScheduler('digest', repeat);
    const worker = startUpgradedWorker();
    const schedulersUntil = async (end: number) =>
      new Set((await runUntil(worker, end)).map(({ job }) => job.repeatJobKey));
    expect(await schedulersUntil(at(5, '00:00'))).toEqual(new Set([key, 'digest']));
    await upgraded.removeJobScheduler(key);
    expect(await schedulersUntil(at(8, '00:00'))).toEqual(new Set(['digest']));
  },
);

test.each([
  [{ pattern: '0 9 * * *', tz: 'Europe/Berlin' }, '08:00'],
  [{ cron: '0 9 * * *', utc: true }, '09:00'],
  [{ every: DAY }, '00:00'],
])(
  'a schedule that version 5 stored and version 6 ran first runs once a day with its data after migrating: %j',
  async (repeat, timeOfDay) => {
    const listKeys = () => app.redis.zrange('bull:mail:repeat', 0, -1);
    const ownSchedulers = await listKeys();
    await addRepeatable(five, repeat);
    const worker = startUpgradedWorker();
    expect(await runUntil(worker, at(2, '10:00'))).toHaveLength(1);
    vi.setSystemTime(at(2, '10:00'));

    const changes = await app.changesFrom(async () => {
      const key = (await listKeys()).find((other) => !ownSchedulers.includes(other));
      expect((await upgraded.getDelayed()).find((job) => job.repeatJobKey === key).data).toEqual({});
      await migrateFromBullMQ(upgraded, { key, id: 'digest', oldCode: { repeat, data: { list: 7 } } });
    });
    expect(Object.values(changes).toSorted()).toEqual(ONE_SCHEDULE_REPLACED);
    const job = { repeatJobKey: 'digest', name: 'digest', data: { list: 7 }, opts: { attempts: 3, priority: 4 } };
    expect(await runUntil(worker, at(5, '20:00'))).toMatchObject(
      [3, 4, 5].map((day) => ({ time: at(day, timeOfDay), job })),
    );
    expect(ADVICE_TEXT.get('note stop-after-an-upgrade')).toContain('take the job’s data from your old code');
  },
);

test.each([
  ['resuming from version 6 keeps every job', () => upgraded.resume(), WAITING + 1],
  ['resuming from version 5 loses the backlog', () => app.queue.resume(), 1],
  ['pausing again from version 5 loses the new job', () => app.queue.pause().then(() => upgraded.resume()), WAITING],
])('when both lists hold jobs, %s', async (_, resume, waiting) => {
  await upgraded.pause();
  await app.queue.add('late', {});
  await resume();
  expect(await upgraded.getWaitingCount()).toBe(waiting);
});
