/** Follows both migrations as slowly as a person would, so that jobs run and retry between the steps. */
import Bull from 'bull-4';
import bullScripts from 'bull-4/lib/scripts.js';
import * as four from 'bullmq-4';
import * as five from 'bullmq-5';
import * as six from 'bullmq';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test, vi } from 'vitest';
import { HOUR, MINUTE } from '#lib/time.ts';
import { RealRedis } from '../../helpers/real-redis.ts';
import { deployUpsert, isBullFinished, migrateFromBull, migrateFromBullMQ, type Reader } from './migration-steps.ts';
import { at, closeAfterTest, takeJob } from './mixed-queue.ts';

const TICK = 10 * MINUTE;
const CRON = { cron: '0 * * * *', tz: 'UTC' };
const HOURS = ['01:00', '02:00', '03:00', '04:00', '05:00', '06:00'];
const OPTIONS = { attempts: 3, priority: 4, backoff: { type: 'fixed', delay: 140 * MINUTE } };

/** Each schedule is added at 00:10 and runs on the hour. The reader starts at 01:10. */
const SCHEDULES = Object.entries({
  'a cron pattern': {},
  'an interval': { repeat: { every: HOUR } },
  'a time zone': { repeat: { cron: '30 * * * *', tz: 'Asia/Kolkata' } },
  'an end date': { repeat: { ...CRON, endDate: at('04:30') }, total: 4 },
  'a limit': { repeat: { every: HOUR, limit: 4 }, total: 4 },
  'a colon in its name': { name: 'mail:digest' },
  'a colon in its job id': { jobId: 'user:7', repeat: { every: HOUR } },
  'an id in its data': { data: { id: 7 } },
  'a job that retries at 03:20': { jobId: 'daily', data: { failsAt: '01:00' } },
}).map(([title, schedule]) => ({ title, name: 'digest', data: { list: 7 }, repeat: CRON, total: 6, ...schedule }));
const [PLAIN] = SCHEDULES;
const USED_UP = { ...PLAIN, repeat: { ...CRON, limit: 1 }, total: 1 };
const ENDED = { ...PLAIN, repeat: { every: HOUR, endDate: at('01:05') } };
/** Their last run is due at 02:00. */
const ENDING = [
  ['a cron pattern', { ...PLAIN, repeat: { ...CRON, endDate: at('02:05') } }],
  ['an interval', { ...PLAIN, repeat: { every: HOUR, endDate: at('02:05') } }],
];
/** The options that an earlier deploy gave the same job. It would run at 02:30. */
const STALE = { cron: '30 2 * * *', tz: 'UTC' };
const isWanted = ({ cron, pattern }) => (cron ?? pattern) !== STALE.cron;
/** The last deploy comes at 02:30, after two runs. */
const DEPLOYS = [
  ['a cron pattern', CRON, HOURS],
  ['an interval', { every: HOUR }, HOURS],
  ['a limit of 3, which restarts', { ...CRON, limit: 3 }, HOURS.slice(0, 5)],
];
/** A second schedule, which is given the same name as the first. */
const NAMESAKE = { jobId: 'other', data: { list: 8 }, repeat: { cron: '50 5 * * *', tz: 'UTC' } };

let server: RealRedis;
/** Each of these runs the ready jobs of one queue. */
let workers: (() => Promise<void>)[];
let runs: { time: string; job: six.Job }[];

beforeAll(async () => {
  server = await RealRedis.start();
});
beforeEach(async () => {
  await server.call('FLUSHALL');
  vi.setSystemTime(at('00:10'));
  [workers, runs] = [[], []];
});
afterEach(() => vi.useRealTimers());
afterAll(() => server.stop());

async function handle(job, library): Promise<void> {
  if (job.name === 'child') return;
  const time = new Date().toISOString().slice(11, 16);
  runs.push({ time, job });
  if (job.data.failsAt === time) throw new Error('declined');
  if (job.data.addsChildAt === time) {
    const parent = { id: job.id, queue: 'bull:mail' };
    await library.Job.create(job.queue, 'child', {}, { parent, delay: at('03:20') - Date.now() });
    await job.moveToWaitingChildren('token');
    throw new library.WaitingChildrenError();
  }
  if (job.data.postponesAt !== time) return;
  await job.moveToDelayed(at('03:20'), 'token');
  throw new library.DelayedError();
}

function openBullMQ(bullmq, name = 'mail') {
  const connection = { path: server.socketPath };
  const worker = closeAfterTest(new bullmq.Worker(name, (job) => handle(job, bullmq), { connection, autorun: false }));
  // Version 6 reports each job that it takes from a BullMQ 4 entry.
  worker.on('error', ({ message }) => expect.soft(message).toContain('Legacy repeatable job metadata'));
  workers.push(async () => {
    // Unlike later versions, BullMQ 4 needs to be given the set of jobs in progress.
    for (let job = await takeJob(worker); job; job = await takeJob(worker))
      await worker.processJob(job, 'token', () => false, new Set());
  });
  return closeAfterTest(new bullmq.Queue(name, { connection }));
}

/** Bull's own processing loop uses real timers, so this makes the calls that the loop would. */
function openBull(): Bull.Queue {
  const bull = closeAfterTest(new Bull('mail', { redis: { path: server.socketPath } }));
  bull.setHandler('*', (job) => handle(job, Bull));
  workers.push(async () => {
    await promoteDueJobs(bull);
    for (let job = await bull.moveToActive(); job; job = await bull.moveToActive()) await bull.processJob(job, true);
  });
  return bull;
}

// Bull keeps a tie-breaker in the low bits of a score, so a job is promoted a millisecond after its due time.
const promoteDueJobs = (bull) => bullScripts.updateDelaySet(bull, Date.now() + 1);

async function tick(): Promise<void> {
  if (Date.now() >= at('06:00')) throw new Error('The migration never finished');
  vi.setSystemTime(Date.now() + TICK);
  for (const runReadyJobs of workers) await runReadyJobs();
}

async function runUntil(time: string): Promise<void> {
  while (Date.now() < at(time)) await tick();
}

/** Adds the schedule, its namesake and a delayed job, and runs the queue until 01:10. Returns the schedules' jobs. */
async function fill(queue, schedule): Promise<six.Job[]> {
  const add = ({ data, jobId, repeat }) => queue.add(schedule.name, data, { ...OPTIONS, jobId, repeat: { ...repeat } });
  const jobs = [await add(schedule), await add(NAMESAKE)];
  await queue.add('ordinary', {}, { delay: at('04:40') - Date.now() });
  await runUntil('01:10');
  return jobs;
}

/** A reader who is away for the 02:00 run after one step. */
const pausingAfter = (step: number): Reader => ({
  pause: async (done) => done === step && runUntil('02:10'),
  wait: tick,
});

/** Runs the queues until 06:00, checks the other jobs and every run's template, and returns the schedule's run times. */
async function finish({ name, data }): Promise<string[]> {
  await runUntil('06:00');
  const { ordinary, namesake, own } = Object.groupBy(runs, ({ job }) =>
    job.name === 'ordinary' ? 'ordinary' : job.data.list === NAMESAKE.data.list ? 'namesake' : 'own',
  );
  expect(ordinary).toMatchObject([{ time: '04:40' }]);
  expect(namesake).toMatchObject([{ time: '05:50', job: { name, opts: OPTIONS } }]);
  for (const { job } of own) expect([job.name, job.data, job.opts]).toMatchObject([name, data, OPTIONS]);
  return own.map(({ time }) => time);
}

const expectedRuns = ({ total, data }, ...extra: string[]): string[] =>
  [...HOURS.slice(0, total), ...(data.failsAt ? ['03:20'] : []), ...extra].toSorted();

describe.each([
  ['4.18.3', '5.81.6', four, five],
  ['4.18.3', '6', four, six],
  ['5.81.6', '5.81.6', five, five],
  ['5.81.6', '6', five, six],
])('a schedule from BullMQ %s, migrated on %s,', (_, __, from, to) => {
  /** Fills a queue with the old version and deploys the new one. `migrate` then moves both schedules. */
  async function deploy(schedule, old = openBullMQ(from)) {
    const jobs = await fill(old, schedule);
    workers.pop();
    const queue = openBullMQ(to);
    function remainder() {
      const done = new Date().getUTCHours();
      const { every, limit } = schedule.repeat;
      return { ...(every && { startDate: at(HOURS[done]) }), ...(limit && { limit: limit - done }) };
    }
    async function migrate(reader: Reader): Promise<void> {
      for (const [index, code] of [schedule, NAMESAKE].entries()) {
        const oldCode = { ...code, opts: OPTIONS, remainder };
        await migrateFromBullMQ(queue, { key: jobs[index].repeatJobKey, id: `migrated-${index}`, oldCode }, reader);
      }
    }
    return { queue, migrate };
  }

  describe.each(SCHEDULES)('with $title,', (schedule) => {
    test.each([
      ['no run falls between the steps', 0, []],
      ['a run follows step 1', 1, []],
      ['a run follows step 2', 2, []],
      ['a run follows step 3, and repeats only that one', 3, ['02:00']],
    ])('keeps every run when %s', async (___, step, extra) => {
      const { migrate } = await deploy(schedule);
      await migrate(pausingAfter(step));
      expect(await finish(schedule)).toEqual(expectedRuns(schedule, ...extra));
    });

    // Whether the run is repeated depends on whether its job outlived the entry.
    test.each([
      ['removing the entry', 4],
      ['listing the jobs again', 5],
    ])('repeats at most the run that follows %s', async (___, step) => {
      const { migrate } = await deploy(schedule);
      await migrate(pausingAfter(step));
      expect(await finish(schedule)).toBeOneOf([expectedRuns(schedule), expectedRuns(schedule, '02:00')]);
    });
  });

  test.each([
    ['has postponed itself', { postponesAt: '01:00' }],
    ['is waiting for a child', { addsChildAt: '01:00' }],
  ])('finishes a run that %s, and repeats no later run', async (___, data) => {
    const schedule = { ...PLAIN, data };
    const { migrate } = await deploy(schedule);
    await migrate({ wait: tick });
    expect(await finish(schedule)).toEqual(expectedRuns(schedule, '03:20'));
  });

  test('keeps a run that is overdue because the workers are busy', async () => {
    const { migrate } = await deploy(PLAIN);
    vi.setSystemTime(at('02:10'));
    await migrate({ wait: tick });
    expect(await finish(PLAIN)).toEqual(HOURS.with(1, '02:20'));
  });

  test('is removed without a replacement if an earlier deploy left it behind', async () => {
    const old = openBullMQ(from);
    const { repeatJobKey: key } = await old.add(PLAIN.name, PLAIN.data, { ...OPTIONS, repeat: { ...STALE } });
    const { queue, migrate } = await deploy(PLAIN, old);
    await migrateFromBullMQ(queue, { key, id: 'stale', oldCode: { ...PLAIN, repeat: STALE } }, { isWanted });
    await migrate({ wait: tick, isWanted });
    expect(await finish(PLAIN)).toEqual(HOURS);
    expect(await server.call('ZCARD', 'bull:mail:repeat')).toBe(2);
  });

  test('is removed without a replacement after its end date', async () => {
    const { queue, migrate } = await deploy(ENDED);
    await expect(queue.upsertJobScheduler('ended', ENDED.repeat)).rejects.toThrow('End date must be greater');
    await migrate({ wait: tick });
    expect(await finish(ENDED)).toEqual(['01:00']);
    expect(await server.call('ZCARD', 'bull:mail:repeat')).toBe(1);
  });

  test.each(ENDING)('keeps the overdue last run of %s that has ended', async (___, schedule) => {
    const { migrate } = await deploy(schedule);
    vi.setSystemTime(at('02:10'));
    await migrate({ wait: tick });
    expect(await finish(schedule)).toEqual(['01:00', '02:20']);
    expect(await server.call('ZCARD', 'bull:mail:repeat')).toBe(1);
  });

  test.each(DEPLOYS)('stays in step when the last deploy upserts %s', async (___, repeat, times) => {
    const { queue, migrate } = await deploy({ ...PLAIN, repeat });
    await migrate({ wait: tick });
    await runUntil('02:30');
    await deployUpsert(queue, 'migrated-0', { name: PLAIN.name, data: PLAIN.data, opts: OPTIONS, repeat });
    expect(await finish(PLAIN)).toEqual(times);
  });

  test('loses a cron run that is overdue at the last deploy', async () => {
    const { queue, migrate } = await deploy(PLAIN);
    await migrate({ wait: tick });
    await runUntil('02:30');
    vi.setSystemTime(at('03:10'));
    await deployUpsert(queue, 'migrated-0', { name: PLAIN.name, data: PLAIN.data, opts: OPTIONS, repeat: CRON });
    expect(await finish(PLAIN)).toEqual(HOURS.filter((time) => time !== '03:00'));
  });

  test('is still listed after reaching its limit, and is removed without running again', async () => {
    const { queue, migrate } = await deploy(USED_UP);
    expect(await server.call('ZCARD', 'bull:mail:repeat')).toBe(2);
    await migrate({ wait: tick });
    expect(await queue.getJobSchedulers()).toMatchObject([{ template: { data: NAMESAKE.data } }]);
    expect(await finish(USED_UP)).toEqual(['01:00']);
  });
});

test('on 5.81.6, a retry revives a BullMQ 4 schedule whose entry and pending job were removed', async () => {
  const schedule = SCHEDULES.at(-1);
  const [{ repeatJobKey: key }] = await fill(openBullMQ(four), schedule);
  workers.pop();
  const queue = openBullMQ(five);
  const pending = (await queue.getDelayed()).find((job) => job.repeatJobKey === key && !job.processedOn);
  await queue.removeRepeatableByKey(key);
  await queue.remove(pending.id);
  expect(await finish(schedule)).toEqual(['01:00', '03:20', '04:00', '05:00', '06:00']);
  expect(runs.at(-1).job.id).toMatch(/^repeat::/);
});

describe('a schedule from Bull', () => {
  const DRAINED = { waiting: 0, paused: 0, delayed: 0, active: 0, failed: 0 };
  let bull: Bull.Queue, queue: six.Queue;
  beforeEach(() => {
    [bull, queue] = [openBull(), openBullMQ(six, 'mail-v2')];
  });

  describe.each(SCHEDULES)('with $title', (schedule) => {
    test.each([
      ['no run falls between the steps', 0, []],
      ['a run follows step 1', 1, []],
      ['a run follows step 2, and repeats only that one', 2, ['02:00']],
    ])('keeps every run when %s', async (_, step, extra) => {
      await fill(bull, schedule);
      await migrateFromBull(bull, queue, pausingAfter(step));
      expect(await finish(schedule)).toEqual(expectedRuns(schedule, ...extra));
      expect(await bull.getJobCounts()).toMatchObject(DRAINED);
    });

    test('keeps a run that is waiting behind a backlog', async () => {
      await fill(bull, schedule);
      await bull.addBulk(Array.from({ length: 20 }, () => ({ name: 'backlog', data: {}, opts: { priority: 1 } })));
      vi.setSystemTime(at('02:10'));
      await promoteDueJobs(bull);
      expect(await bull.getWaitingCount()).toBe(21);
      await migrateFromBull(bull, queue, { wait: tick });
      expect(runs.splice(1, 20).map(({ job }) => job.name)).toEqual(Array(20).fill('backlog'));
      expect(await finish(schedule)).toEqual(expectedRuns(schedule).with(1, '02:20'));
      expect(await bull.getJobCounts()).toMatchObject(DRAINED);
    });
  });

  test('is hidden while its queue is paused, and keeps every run once Bull has resumed it', async () => {
    await fill(bull, PLAIN);
    await bull.pause();
    await runUntil('02:10');
    expect(await bull.getJobs(['delayed', 'waiting'])).not.toContainEqual(
      expect.objectContaining({ data: PLAIN.data }),
    );
    await expect(migrateFromBull(bull, queue)).rejects.toThrow('a queue that is running');
    await bull.resume();
    await migrateFromBull(bull, queue, { wait: tick });
    expect(await finish(PLAIN)).toEqual(HOURS.with(1, '02:20'));
    expect(await isBullFinished(bull)).toBe(true);
  });

  test('keeps Bull’s worker running while its only job is paused', async () => {
    await bull.add('digest', PLAIN.data, { repeat: CRON });
    await bull.pause();
    await runUntil('01:10');
    expect(await bull.getJobCounts()).toMatchObject({ ...DRAINED, paused: 1 });
    expect(await isBullFinished(bull)).toBe(false);
  });

  test('is removed without a replacement if an earlier deploy left it behind', async () => {
    await bull.add(PLAIN.name, PLAIN.data, { ...OPTIONS, repeat: { ...STALE } });
    await fill(bull, PLAIN);
    await migrateFromBull(bull, queue, { isWanted });
    expect(await finish(PLAIN)).toEqual(HOURS);
    expect([await bull.getRepeatableCount(), await queue.getJobSchedulersCount()]).toEqual([0, 2]);
  });

  test('is removed without a replacement after its end date', async () => {
    await fill(bull, ENDED);
    expect(await bull.getDelayedCount()).toBe(3);
    await migrateFromBull(bull, queue);
    expect(await finish(ENDED)).toEqual(['01:00']);
    expect(await isBullFinished(bull)).toBe(true);
  });

  test.each(ENDING)('keeps the overdue last run of %s that has ended', async (_, schedule) => {
    await fill(bull, schedule);
    vi.setSystemTime(at('02:10'));
    await migrateFromBull(bull, queue, { wait: tick });
    expect(await finish(schedule)).toEqual(['01:00', '02:20']);
    expect(await isBullFinished(bull)).toBe(true);
  });

  test.each(DEPLOYS)('stays in step when the last deploy upserts %s', async (_, repeat, times) => {
    await fill(bull, { ...PLAIN, repeat });
    await migrateFromBull(bull, queue);
    await runUntil('02:30');
    await deployUpsert(queue, 'migrated-1', { name: PLAIN.name, data: PLAIN.data, opts: OPTIONS, repeat });
    expect(await finish(PLAIN)).toEqual(times);
  });

  test('is not recreated after reaching its limit', async () => {
    await fill(bull, USED_UP);
    await migrateFromBull(bull, queue);
    expect(await finish(USED_UP)).toEqual(['01:00']);
  });

  test('loses its data if it is removed first', async () => {
    const job = await bull.add('digest', PLAIN.data, { repeat: CRON });
    expect((await bull.getRepeatableJobs())[0]).not.toHaveProperty('data');
    await bull.removeRepeatable(job.name, job.opts.repeat);
    expect(await bull.getJob(job.id)).toBeNull();
  });

  test('runs once and then silently stops under a BullMQ worker', async () => {
    await fill(bull, PLAIN);
    workers = [];
    openBullMQ(six);
    expect(await finish(PLAIN)).toEqual(['01:00', '02:00']);
  });
});
