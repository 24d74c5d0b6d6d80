/** The recipe that retries many failed jobs, on a queue that also holds flows, schedules and a backlog. */
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { BULLMQ_VERSIONS, COUNTS, everyJob, LivedInQueue } from '../../helpers/lived-in-queue.ts';
import { loadRecipe } from '../../helpers/recipe.ts';

const retryFailed = loadRecipe('retry-failed-jobs');
const LONG_AGO = new Date(0);

describe.each(BULLMQ_VERSIONS)('BullMQ $version', ({ bullmq }) => {
  let app;
  beforeAll(async () => {
    app = await LivedInQueue.start(bullmq);
  });
  beforeEach(() => app.reset());
  afterAll(() => app.stop());

  async function failNewJob(jobId, reason) {
    await app.queue.add('email', {}, { jobId, lifo: true });
    const job = await app.startWorker().getNextJob('token', { block: false });
    await job.moveToFailed(new Error(reason), 'token', false);
  }

  test('retries every ordinary failed job, and no parent or child in a flow', async () => {
    const changes = await app.changesFrom(() => retryFailed(app.queue, /./, LONG_AGO));
    const ready = expect.stringMatching(/^failed → (wait|prioritized)$/);
    expect(changes).toEqual(everyJob('failed', () => ready));
  });

  test('leaves alone the jobs that failed earlier or for another reason', async () => {
    await failNewJob('old', 'status code 429');
    await sleep(5);
    const since = new Date();
    await failNewJob('limited', 'status code 429');
    await failNewJob('unknown', 'timeout charging order 14290');
    expect(await app.changesFrom(() => retryFailed(app.queue, /status code 429/, since))).toEqual({
      'mail:limited': 'failed → wait',
    });
  });

  test.each([/declined/g, /declined/y])('retries every match of the stateful pattern %s', async (reason) => {
    expect(await retryFailed(app.queue, reason, LONG_AGO)).toBe(COUNTS.failed);
  });

  test('retries each job once, although a worker keeps failing them again', async () => {
    await app.dropBacklog();
    const runs = [];
    app.startWorker(async (job) => {
      if (job.name === 'failed') runs.push(job.id);
      throw new Error('declined');
    });
    expect(await retryFailed(app.queue, /declined/, LONG_AGO)).toBe(COUNTS.failed);
    await expect.poll(() => runs.length, { timeout: 30_000 }).toBe(COUNTS.failed);
    expect(new Set(runs).size).toBe(COUNTS.failed);
  });

  test('skips a job that is removed after the ids were listed', async () => {
    const queue = {
      getRanges: (...args) => app.queue.getRanges(...args).finally(() => app.queue.remove('failed-3')),
      getJob: (id) => app.queue.getJob(id),
    };
    expect(await retryFailed(queue, /declined/, LONG_AGO)).toBe(COUNTS.failed - 1);
  });

  test('changes nothing if the time or the reason is missing', async () => {
    expect(await app.changesFrom(() => retryFailed(app.queue, /./))).toEqual({});
    expect(await app.changesFrom(() => expect(retryFailed(app.queue, undefined, LONG_AGO)).rejects.toThrow())).toEqual(
      {},
    );
  });
});
