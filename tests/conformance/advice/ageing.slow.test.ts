/** Follows the ageing recipe and its advice on rescheduling. BullMQ takes its times from `Date`, which is faked here. */
import { runInThisContext } from 'node:vm';
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { readMarkedExample } from '#course/lesson/code/example-files.ts';
import { findRegions } from '#course/lesson/code/example-source.ts';
import { DAY, HOUR, MINUTE } from '#lib/time.ts';
import { BULLMQ_VERSIONS } from '../../helpers/lived-in-queue.ts';
import { RealRedis } from '../../helpers/real-redis.ts';
import { ADVICE_TEXT } from './advice-text.ts';

const [listing] = findRegions(readMarkedExample('ageing-priority'), 'shown');
const loadRecipe = runInThisContext(`(queue) => { ${listing.split('setClock')[0]} return { add, agedPriority }; }`);
const LESSON = ADVICE_TEXT.get('lesson production/starvation');
const pass = (ms) => vi.setSystemTime(Date.now() + ms);

/** In each of these, a job called `high` must run first. */
const CASES = {
  async 'low reminders come due'({ add }) {
    for (let n = 0; n < 100; n++) await add('low', 'low', DAY);
    pass(DAY + MINUTE);
    await add('high', 'high');
  },
  async 'a high reminder is promoted'({ add, move }) {
    await move(await add('high', 'high', DAY), 0);
    await add('low', 'low');
  },
  async 'a high reminder is moved earlier'({ add, move }) {
    await move(await add('high', 'high', DAY), 5 * MINUTE);
    pass(6 * MINUTE);
    await add('low', 'low');
  },
  async 'a low reminder is postponed'({ add, move }) {
    await move(await add('low', 'low', 10 * MINUTE), DAY);
    pass(DAY + MINUTE);
    await add('high', 'high');
  },
  async 'a high reminder becomes ready just before it is postponed'({ add, move }) {
    const job = await add('high', 'high', DAY);
    await move(job, 0);
    await expect(move(job, DAY)).rejects.toThrow('not in the delayed state');
    await add('low', 'low');
  },
};

let real;
beforeAll(async () => {
  real = await RealRedis.start();
});
afterAll(() => real.stop());

describe.each(BULLMQ_VERSIONS)('ageing on BullMQ $version', ({ bullmq }) => {
  async function open() {
    await real.call('FLUSHALL');
    vi.useFakeTimers({ toFake: ['Date'], now: Date.UTC(2026, 5, 1) });
    const queue = new bullmq.Queue('mail', real.queueOptions);
    const worker = new bullmq.Worker('mail', null, real.queueOptions);
    onTestFinished(() => Promise.all([worker.close(), queue.close()]).finally(() => vi.useRealTimers()));
    const { add, agedPriority } = loadRecipe(queue);
    async function move(job, delay) {
      const priority = agedPriority(job.data.tier, delay);
      await (delay > 0 ? job.changeDelay(delay) : job.promote());
      await job.changePriority({ priority });
    }
    return { queue, add, agedPriority, move, take: () => worker.getNextJob('token', { block: false }) };
  }

  test.each(Object.entries(CASES))('runs the urgent job first when %s', async (_, play) => {
    const app = await open();
    await play(app);
    expect((await app.take()).name).toBe('high');
  });

  test.each([
    [10 * MINUTE, 'high'],
    [HOUR, 'retry'],
  ])('after a low job’s backoff of %i ms, runs the job called %s first', async (backoff, first) => {
    const { queue, add, agedPriority, take } = await open();
    await queue.add('retry', {}, { priority: agedPriority('low'), attempts: 2, backoff });
    await (await take()).moveToFailed(new Error('down'), 'token', false);
    pass(backoff + MINUTE);
    await add('high', 'high');
    expect((await take()).name).toBe(first);
  });

  test('changePriority() leaves a running job alone, and throws once the job has been removed', async () => {
    const { queue, agedPriority, take } = await open();
    const job = await queue.add(
      'high',
      {},
      { delay: DAY, priority: agedPriority('high', DAY), removeOnComplete: true },
    );
    await job.promote();
    const running = await take();
    await job.changePriority({ priority: agedPriority('high') });
    expect(await queue.getJobCounts('active', 'prioritized')).toEqual({ active: 1, prioritized: 0 });
    await running.moveToCompleted('done', 'token', false);
    await expect(job.changePriority({ priority: agedPriority('high') })).rejects.toThrow('Missing key');
  });

  test.each([
    ['low', false],
    ['high', true],
  ])('after a handler postpones a low job, runs the %s one first if updating is %s', async (first, isUpdated) => {
    expect(LESSON).toContain('a handler’s `moveToDelayed()` don’t change a job’s priority');
    const { add, agedPriority, take } = await open();
    await add('low', 'low');
    const job = await take();
    const priority = agedPriority('low', DAY);
    await job.moveToDelayed(Date.now() + DAY, 'token');
    if (isUpdated) await job.changePriority({ priority });
    pass(DAY + MINUTE);
    await add('high', 'high');
    expect((await take()).name).toBe(first);
  });

  test('promoteJobs() returns no jobs, and leaves their priorities as they were', async () => {
    expect(LESSON).toContain('so promote each job instead');
    const { queue, add } = await open();
    const job = await add('high', 'high', DAY);
    expect(await queue.promoteJobs()).toBeUndefined();
    expect((await queue.getJob(job.id)).priority).toBe(job.opts.priority);
  });

  /** Each of these leaves a job with an old priority in neither `prioritized` nor `delayed`, and returns what brings it back. */
  const HIDDEN_JOBS = {
    async 'active jobs'({ queue, take }, priority) {
      await queue.add('old', {}, { priority, attempts: 2 });
      const job = await take();
      return () => job.moveToFailed(new Error('down'), 'token', false);
    },
    async 'waiting parents'({ take }, priority) {
      const flows = new bullmq.FlowProducer(real.queueOptions);
      const children = [{ name: 'child', queueName: 'mail' }];
      await flows.add({ name: 'old', queueName: 'mail', opts: { priority }, children }).finally(() => flows.close());
      return async () => (await take()).moveToCompleted('done', 'token', false);
    },
    async 'failed jobs that someone will retry'({ queue, take }, priority) {
      await queue.add('old', {}, { priority, attempts: 1 });
      const job = await take();
      await job.moveToFailed(new Error('down'), 'token', false);
      return () => job.retry();
    },
  };

  test.each(Object.entries(HIDDEN_JOBS))('a new epoch leaves %s with their old priority', async (kind, hide) => {
    expect(LESSON).toContain(kind);
    const app = await open();
    const priority = app.agedPriority('high');
    const bringBack = await hide(app, priority);
    await bringBack();
    // The first hour of a new epoch gives much smaller priorities.
    await app.queue.add('new', {}, { priority: 60 });
    const [first, second] = [await app.take(), await app.take()];
    // BullMQ 5's retry() ignores the priority, so the job comes first there.
    const ignoresPriority = kind.startsWith('failed') && bullmq !== BULLMQ_VERSIONS[0].bullmq;
    expect([first.name, second.name]).toEqual(ignoresPriority ? ['old', 'new'] : ['new', 'old']);
  });

  test('refuses a delay that reaches the limit before it adds or moves a job', async () => {
    const { queue, add, move } = await open();
    expect(() => add('late', 'low', 4 * 365 * DAY)).toThrow('EPOCH');
    const job = await add('late', 'low', DAY);
    await expect(move(job, 4 * 365 * DAY)).rejects.toThrow('EPOCH');
    expect(await queue.getJob(job.id)).toMatchObject({ delay: DAY, priority: job.opts.priority });
  });
});

test('agedPriority() gives 1 to 2,097,151, and throws for any other time, including the lab’s', () => {
  onTestFinished(() => vi.useRealTimers());
  const { agedPriority } = loadRecipe();
  const epoch = Date.UTC(2026, 0, 1);
  vi.useFakeTimers({ toFake: ['Date'], now: epoch });
  expect([agedPriority('high'), agedPriority('high', 2_097_150 * MINUTE)]).toEqual([1, 2_097_151]);
  for (const time of [epoch - 1, epoch + 2_097_151 * MINUTE, Date.UTC(2024, 0, 30, 21)]) {
    vi.setSystemTime(time);
    expect(() => agedPriority('high')).toThrow('Check EPOCH');
  }
});
