/** The design that `limit-begins-anew.mdx` recommends for new schedules, with workers, a replica and a fake clock. */
import { afterEach, beforeEach, describe, expect, test as plainTest, vi } from 'vitest';
import { HOUR } from '#lib/time.ts';
import { crash, test as deploymentTest, through, until, untilReplicated } from '../../helpers/deployment.ts';
import { BULLMQ_VERSIONS } from '../../helpers/lived-in-queue.ts';
import { loadRecipe } from '../../helpers/recipe.ts';
import { ADVICE_TEXT } from './advice-text.ts';
import { advanceToHour, currentHour, timeAt } from './fake-hours.ts';
import { HOURLY } from './mixed-queue.ts';

const ID = 'send-due-reports';
const TEMPLATE = { name: ID, opts: { attempts: 3 } };
const WORKER_OPTIONS = { concurrency: 2, drainDelay: 0.2, runRetryDelay: 50, stalledInterval: 50 };
const SCHEDULES = { pattern: HOURLY, every: { every: HOUR, startDate: timeAt(1) } };
/** The hour at which each row is due. The runs in between should find nothing to do. */
const DUE = { first: 2, second: 4, third: 6 };
const ON_TIME = Object.entries(DUE);

const upsertIfChanged = loadRecipe('fix-upsert-if-changed');

class PermanentError extends Error {}

/** Takes each row's report. It ignores one that it already has, so the work is safe to repeat. */
class Archive {
  /** The row and the hour of each request, and of each report that was stored. */
  requests = [];
  reports = [];
  /** Returns the error with which to refuse a row, if any. */
  findError = (_row) => undefined;
  /** Runs between storing a report and replying. */
  beforeReply = () => {};

  async send(row) {
    this.requests.push([row.id, currentHour()]);
    const error = this.findError(row);
    if (error) throw error;
    if (this.reports.some(([id]) => id === row.id)) return;
    this.reports.push([row.id, currentHour()]);
    await this.beforeReply();
  }
}

/** Tries each row that is due and not done, even if another fails, and gives up on a row that can't succeed. */
async function tryDueRows(rows, archive) {
  const errors = [];
  for (const row of rows.filter(({ dueAt, status }) => dueAt <= Date.now() && status === 'pending')) {
    try {
      await archive.send(row);
      row.status = 'done';
    } catch (error) {
      if (error instanceof PermanentError) row.status = 'abandoned';
      else errors.push(error);
    }
  }
  if (errors.length > 0) throw new AggregateError(errors, 'Some reports were not sent');
}

/** Starts an app whose only queue works through the rows. */
async function startReporter(app, bullmq, schedule) {
  app.bullmq = bullmq;
  const { endpoint, queue, ...servers } = await app.pairWithEndpoint();
  const rows = ON_TIME.map(([id, hour]) => ({ id, dueAt: timeAt(hour), status: 'pending' }));
  const archive = new Archive();
  let stuckRuns = 0;

  /** Starts a worker, and upserts the scheduler if it is missing. */
  async function boot() {
    const handler = async ({ name }) => name === ID && tryDueRows(rows, archive);
    const worker = new bullmq.Worker(queue.name, handler, { ...WORKER_OPTIONS, connection: through(endpoint) });
    app.own(worker, () => worker.close(true)).on('error', () => {});
    await worker.waitUntilReady();
    await upsertIfChanged(queue, ID, schedule, TEMPLATE);
    return worker;
  }

  /** Holds back the archive's reply to the next report, and returns a function that sends it. */
  function holdNextReply() {
    const { promise, resolve } = Promise.withResolvers();
    archive.beforeReply = () => {
      archive.beforeReply = () => {};
      stuckRuns += 1;
      return promise;
    };
    return resolve;
  }

  const runUntil = (hour) => advanceToHour(queue, hour, () => stuckRuns);
  return { ...servers, queue, rows, archive, boot, holdNextReply, runUntil };
}

beforeEach(() => void vi.setSystemTime(timeAt(0.5)));
afterEach(() => vi.useRealTimers());

plainTest('the note still describes the design that these tests follow', () => {
  for (const words of [
    'Store a row for each run in your own database, with its due time and whether it is done',
    'Run one scheduler often, such as every hour, on its own queue',
    'try each row that is due and not done, even if another fails, and make each row’s work [safe to repeat]',
    'Stop trying a row that can’t succeed',
  ])
    expect(ADVICE_TEXT.get('note limit-begins-anew')).toContain(words);
});

describe.each(BULLMQ_VERSIONS)('BullMQ $version', ({ bullmq }) => {
  describe.each(Object.entries(SCHEDULES))('an hourly scheduler with %s that tries the due rows', (_, schedule) => {
    const test = deploymentTest.extend({
      reporter: async ({ app }, provide) => provide(await startReporter(app, bullmq, schedule)),
    });
    const firstBusyRun = `repeat:${ID}:${timeAt(DUE.first)}`;

    test('catches up after an outage that outlasts every attempt of three runs', async ({ reporter }) => {
      const { queue, archive, boot, runUntil } = reporter;
      archive.findError = () => currentHour() < 5 && new Error('unavailable');
      await boot();
      await runUntil(8);
      expect((await queue.getFailed()).map(({ attemptsMade }) => attemptsMade)).toEqual([3, 3, 3]);
      expect(archive.reports).toEqual(Object.entries({ ...DUE, first: 5, second: 5 }));
    });

    test('stores one report if a worker crashes after sending it, and before it marks the row', async ({
      reporter,
    }) => {
      const { queue, primary, archive, boot, holdNextReply, runUntil } = reporter;
      const worker = await boot();
      holdNextReply();
      await runUntil(2);
      await worker.close(true);
      await boot();
      await runUntil(8);
      // Locks expire in real time, so this stands in for the wait.
      await primary.call('DEL', `bull:mail:${firstBusyRun}:lock`);
      await until(async () => (await queue.getJobState(firstBusyRun)) === 'completed');
      expect(archive.requests).toContainEqual(['first', 3]);
      expect(archive.reports).toEqual(ON_TIME);
    });

    test('stores one report if a run starts while an earlier one is still waiting for the archive', async ({
      reporter,
    }) => {
      const { queue, archive, boot, holdNextReply, runUntil } = reporter;
      await boot();
      const reply = holdNextReply();
      await runUntil(8);
      reply();
      await until(async () => (await queue.getJobState(firstBusyRun)) === 'completed');
      expect(archive.requests).toContainEqual(['first', 3]);
      expect(archive.reports).toEqual(ON_TIME);
    });

    test.for([
      ['tries a failing row again on every run', new Error('unavailable'), [1, 2, 3, 4, 5, 6, 7, 8]],
      ['stops trying a row that can’t succeed', new PermanentError('no such account'), [1]],
    ])('%s, and does the other rows on time', async ([, error, hours], { reporter }) => {
      const { rows, archive, boot, runUntil } = reporter;
      rows.unshift({ id: 'failing', dueAt: timeAt(1), status: 'pending' });
      archive.findError = ({ id }) => id === 'failing' && error;
      await boot();
      await runUntil(8);
      expect(archive.reports).toEqual(ON_TIME);
      const tries = archive.requests.filter(([id]) => id === 'failing').map(([, hour]) => hour);
      expect([...new Set(tries)]).toEqual(hours);
    });

    test('catches up when the app restarts after a failover has lost the scheduler', async ({ reporter }) => {
      const { queue, primary, replica, link, reconnectTo, archive, boot, runUntil } = reporter;
      await untilReplicated(primary, replica);
      link.cut();
      const worker = await boot();
      await runUntil(2.5);
      await crash(primary);
      await replica.call('REPLICAOF', 'NO', 'ONE');
      await reconnectTo(replica);
      expect(await queue.getJobSchedulers()).toEqual([]);
      await worker.close(true);

      vi.setSystemTime(timeAt(6.5));
      await boot();
      await runUntil(9);
      // An interval whose start date has passed runs immediately, but a pattern waits for its next slot.
      const hour = schedule.every ? 6.5 : 7;
      expect(archive.reports).toEqual(Object.entries({ ...DUE, second: hour, third: hour }));
    });
  });
});
