/** Follows the ageing recipe and its advice on rescheduling. BullMQ takes its times from `Date`, which is faked here. */
import { runInThisContext } from 'node:vm';
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { readMarkedExample } from '#course/lesson/code/example-files.ts';
import { findRegions } from '#course/lesson/code/example-source.ts';
import { DAY, HOUR, MINUTE } from '#lib/time.ts';
import { BULLMQ_VERSIONS } from '../../helpers/lived-in-queue.ts';
import { RealRedis } from '../../helpers/real-redis.ts';

const [listing] = findRegions(readMarkedExample('ageing-priority'), 'shown');
const loadRecipe = runInThisContext(`(queue) => { ${listing.split('setClock')[0]} return { add, agedPriority }; }`);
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
      await (delay > 0 ? job.changeDelay(delay) : job.promote());
      await job.changePriority({ priority: agedPriority(job.data.tier, delay) });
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

  test('refuses a delay that reaches the limit in add(), but not in changePriority()', async () => {
    const { queue, add, move } = await open();
    await expect(add('late', 'low', 4 * 365 * DAY)).rejects.toThrow('Priority should be between');
    const job = await add('late', 'low', DAY);
    await move(job, 4 * 365 * DAY);
    expect((await queue.getJob(job.id)).priority).toBeGreaterThan(2 ** 21);
  });
});
