/** The design that `limit-begins-anew.mdx` recommends for new schedules, with workers, a replica and a fake clock. */
import { afterEach, beforeEach, describe, expect, test as plainTest, vi } from 'vitest';
import { HOUR } from '#lib/time.ts';
import { crash, test as deploymentTest, through, until, untilReplicated } from '../../helpers/deployment.ts';
import { BULLMQ_VERSIONS } from '../../helpers/lived-in-queue.ts';
import { loadRecipe } from '../../helpers/recipe.ts';
import { ADVICE_TEXT } from './advice-text.ts';
import { advanceToHour, currentHour, timeAt } from './fake-hours.ts';
import { HOURLY } from './mixed-queue.ts';

const ID = 'pay-instalments';
const TEMPLATE = { name: ID, opts: { attempts: 3 } };
const WORKER_OPTIONS = { concurrency: 2, drainDelay: 0.2, runRetryDelay: 50, stalledInterval: 50 };
const SCHEDULES = { pattern: HOURLY, every: { every: HOUR, startDate: timeAt(1) } };
/** The hour at which each instalment is due. The runs in between should find nothing to do. */
const DUE = { first: 2, second: 4, third: 6 };
const ON_TIME = Object.entries(DUE);

const upsertIfChanged = loadRecipe('fix-upsert-if-changed');

/** A payment service that ignores a request if it has already accepted one with the same key. */
class Bank {
  /** The row and the hour of each request, and of each payment. */
  requests = [];
  payments = [];
  isRefused = (_row) => false;
  /** Runs between a payment and its reply. */
  beforeReply = () => {};
  #keys = new Set();

  async charge(row, key) {
    this.requests.push([row.id, currentHour()]);
    if (this.isRefused(row)) throw new Error('refused');
    if (this.#keys.has(key)) return;
    this.#keys.add(key);
    this.payments.push([row.id, currentHour()]);
    await this.beforeReply();
  }
}

/** Tries each row that is due and unpaid, even if another fails, with the row's id as the idempotency key. */
async function payDueRows(rows, bank) {
  const errors = [];
  for (const row of rows.filter(({ dueAt, isPaid }) => dueAt <= Date.now() && !isPaid)) {
    try {
      await bank.charge(row, row.id);
      row.isPaid = true;
    } catch (error) {
      errors.push(error);
    }
  }
  if (errors.length > 0) throw new AggregateError(errors, 'Some instalments were not paid');
}

/** Starts an app whose only queue pays the instalments of one loan. */
async function startLender(app, bullmq, schedule) {
  app.bullmq = bullmq;
  const { endpoint, queue, ...servers } = await app.pairWithEndpoint();
  const rows = ON_TIME.map(([id, hour]) => ({ id, dueAt: timeAt(hour), isPaid: false }));
  const bank = new Bank();
  let stuckRuns = 0;

  /** Starts a worker, and upserts the scheduler if it is missing. */
  async function boot() {
    const handler = async ({ name }) => name === ID && payDueRows(rows, bank);
    const worker = new bullmq.Worker(queue.name, handler, { ...WORKER_OPTIONS, connection: through(endpoint) });
    app.own(worker, () => worker.close(true)).on('error', () => {});
    await worker.waitUntilReady();
    await upsertIfChanged(queue, ID, schedule, TEMPLATE);
    return worker;
  }

  /** Holds back the bank's reply to the next payment, and returns a function that sends it. */
  function holdNextReply() {
    const { promise, resolve } = Promise.withResolvers();
    bank.beforeReply = () => {
      bank.beforeReply = () => {};
      stuckRuns += 1;
      return promise;
    };
    return resolve;
  }

  const runUntil = (hour) => advanceToHour(queue, hour, () => stuckRuns);
  return { ...servers, queue, rows, bank, boot, holdNextReply, runUntil };
}

beforeEach(() => void vi.setSystemTime(timeAt(0.5)));
afterEach(() => vi.useRealTimers());

plainTest('the note still describes the design that these tests follow', () => {
  for (const words of [
    'store a row for each instalment in your own database, with its due time and whether it has been paid',
    'Run one scheduler often, such as every hour, on its own queue',
    'try each row that is due and unpaid, even if another fails, and use the row’s id as the [idempotency key]',
  ])
    expect(ADVICE_TEXT.get('note limit-begins-anew')).toContain(words);
});

describe.each(BULLMQ_VERSIONS)('BullMQ $version', ({ bullmq }) => {
  describe.each(Object.entries(SCHEDULES))('an hourly scheduler with %s that pays the due rows', (_, schedule) => {
    const test = deploymentTest.extend({
      lender: async ({ app }, provide) => provide(await startLender(app, bullmq, schedule)),
    });
    const firstPayingRun = `repeat:${ID}:${timeAt(DUE.first)}`;

    test('catches up after an outage that outlasts every attempt of three runs', async ({ lender }) => {
      const { queue, bank, boot, runUntil } = lender;
      bank.isRefused = () => currentHour() < 5;
      await boot();
      await runUntil(8);
      expect((await queue.getFailed()).map(({ attemptsMade }) => attemptsMade)).toEqual([3, 3, 3]);
      expect(bank.payments).toEqual(Object.entries({ ...DUE, first: 5, second: 5 }));
    });

    test('pays once if a worker crashes after charging, and before it marks the row', async ({ lender }) => {
      const { queue, primary, bank, boot, holdNextReply, runUntil } = lender;
      const worker = await boot();
      holdNextReply();
      await runUntil(2);
      await worker.close(true);
      await boot();
      await runUntil(8);
      // Locks expire in real time, so this stands in for the wait.
      await primary.call('DEL', `bull:mail:${firstPayingRun}:lock`);
      await until(async () => (await queue.getJobState(firstPayingRun)) === 'completed');
      expect(bank.requests).toContainEqual(['first', 3]);
      expect(bank.payments).toEqual(ON_TIME);
    });

    test('pays once if a run starts while an earlier one is still waiting for the bank', async ({ lender }) => {
      const { queue, bank, boot, holdNextReply, runUntil } = lender;
      await boot();
      const reply = holdNextReply();
      await runUntil(8);
      reply();
      await until(async () => (await queue.getJobState(firstPayingRun)) === 'completed');
      expect(bank.requests).toContainEqual(['first', 3]);
      expect(bank.payments).toEqual(ON_TIME);
    });

    test('pays the other rows on time if one row always fails', async ({ lender }) => {
      const { rows, bank, boot, runUntil } = lender;
      rows.unshift({ id: 'closed-account', dueAt: timeAt(1), isPaid: false });
      rows.push({ id: 'another-loan', dueAt: timeAt(DUE.third), isPaid: false });
      bank.isRefused = ({ id }) => id === 'closed-account';
      await boot();
      await runUntil(8);
      expect(bank.payments).toEqual([...ON_TIME, ['another-loan', DUE.third]]);
      expect(rows.filter(({ isPaid }) => !isPaid)).toMatchObject([{ id: 'closed-account' }]);
    });

    test('catches up when the app restarts after a failover has lost the scheduler', async ({ lender }) => {
      const { queue, primary, replica, link, reconnectTo, bank, boot, runUntil } = lender;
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
      expect(bank.payments).toEqual(Object.entries({ ...DUE, second: hour, third: hour }));
    });
  });
});
