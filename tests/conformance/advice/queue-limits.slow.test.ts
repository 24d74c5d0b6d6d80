/** What a global concurrency or a rate limit does to other advice, on a queue that already holds data. */
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test, vi } from 'vitest';
import { readMarkedExample } from '#course/lesson/code/example-files.ts';
import { diagnoseSnapshot, takeSnapshot } from '#engine/diagnosis/testing/take-snapshot.ts';
import { HOUR, MINUTE } from '#lib/time.ts';
import { BULLMQ_VERSIONS, everyJob, LivedInQueue } from '../../helpers/lived-in-queue.ts';
import { loadFunction, loadRecipe } from '../../helpers/recipe.ts';
import { removeExpiredJobs } from '../../helpers/remedies.ts';
import { closeAfterTest, step, takeJob } from './mixed-queue.ts';

const PATIENTLY = { timeout: 20_000 };
const minutesLate = loadRecipe('fix-skip-late-job');
const withTimeout = loadFunction(readMarkedExample('handler-timeout'), 'withTimeout');
const isExpired = (job) => minutesLate(job) > 10;
const skipAhead = (ms) => vi.setSystemTime(Date.now() + ms);

describe.each(BULLMQ_VERSIONS)('BullMQ $version', ({ bullmq }) => {
  let app;
  beforeAll(async () => {
    app = await LivedInQueue.start(bullmq);
  });
  beforeEach(() => app.reset());
  afterEach(() => vi.useRealTimers());
  afterAll(() => app.stop());

  /** Starts the first run, and then makes the second one due. Returns the first, and a worker that is free. */
  async function startRun(handler, globalConcurrency) {
    const queue = closeAfterTest(new bullmq.Queue('digest', app.options));
    if (globalConcurrency) await queue.setGlobalConcurrency(globalConcurrency);
    await queue.upsertJobScheduler('digest', { every: MINUTE });
    const [busy, free] = [handler, null].map((processor) =>
      closeAfterTest(new bullmq.Worker('digest', processor, { ...app.options, autorun: false })),
    );
    const job = await takeJob(busy);
    skipAhead(MINUTE);
    return { job, free, run: busy.processJob(job, 'token', () => false) };
  }

  describe('a scheduled run that hangs', () => {
    test.each([
      ['blocks the next run under a global concurrency of 1', 1, undefined],
      ['doesn’t block the next run without that limit', undefined, 'digest'],
    ])('%s', async (_, globalConcurrency, next) => {
      const request = Promise.withResolvers();
      const { free, run } = await startRun(() => request.promise, globalConcurrency);
      expect((await takeJob(free))?.name).toBe(next);
      request.resolve();
      await run;
    });

    test('frees the queue when it times out, although its work carries on into the next run', async () => {
      const request = Promise.withResolvers();
      let next;
      const work = request.promise.then(() => next.getState());
      const { job, free, run } = await startRun(() => withTimeout(work, 10), 1);
      await run;
      expect(job.failedReason).toBe('timed out');
      next = await takeJob(free);
      request.resolve();
      expect(await work).toBe('active');
    });
  });

  async function sendAll() {
    const sent = [];
    await app.runReadyJobs((job) => {
      if (isExpired(job)) throw new bullmq.UnrecoverableError('late');
      sent.push(job.name);
    });
    return sent;
  }

  describe('an expired backlog under a rate limit', () => {
    beforeEach(async () => {
      await app.queue.setGlobalRateLimit(10, HOUR);
      const flows = closeAfterTest(new bullmq.FlowProducer(app.options));
      await flows.add(step('ready-parent', {}, [step('done-child', { lifo: true })]));
      await (await takeJob(app.startWorker())).moveToCompleted(null, 'token', false);
      await flows.add(step('parent', {}, [step('ready-child')]));
      skipAhead(20 * MINUTE);
      await app.queue.add('fresh', {});
    });

    test('uses up the allowance if the handler skips it', async () => {
      expect(await sendAll()).toEqual([]);
      expect(await app.queue.getRateLimitTtl(10)).toBeGreaterThan(10 * MINUTE);
    });

    test('makes way for a new job once it is removed, which spares flows and schedulers', async () => {
      expect(await app.changesFrom(() => removeExpiredJobs(app.queue, isExpired))).toEqual({
        ...everyJob('wait', 'wait → gone'),
        ...everyJob('prioritized', 'prioritized → gone'),
      });
      expect(await sendAll()).toEqual(['fresh']);
    });

    test('is still removed if a worker takes one of the listed jobs', async () => {
      const worker = app.startWorker();
      let taken;
      await removeExpiredJobs(app.queue, async (job) => {
        taken ??= await takeJob(worker);
        return isExpired(job);
      });
      expect([await taken.getState(), await sendAll()]).toEqual(['active', ['fresh']]);
    });
  });

  test.each([
    [20, 'no job', undefined],
    [35, 'the 15th job', 15],
  ])('a limit of 20 an hour starts %i jobs if %s calls rateLimit()', async (total, _, rejected) => {
    await app.queue.setGlobalRateLimit(20, HOUR);
    let starts = 0;
    await vi.waitUntil(async () => {
      await app.runReadyJobs(async () => {
        if (++starts !== rejected) return;
        await app.queue.rateLimit(5);
        throw bullmq.Worker.RateLimitError();
      });
      return (await app.queue.getRateLimitTtl(20)) > MINUTE;
    }, PATIENTLY);
    expect(starts).toBe(total);
  });

  test('the inspector advises lowering a global rate limit, because it overrides a lower limiter.max', async () => {
    await app.queue.setGlobalRateLimit(5, HOUR);
    await app.queue.rateLimit(HOUR);
    const findings = diagnoseSnapshot(await takeSnapshot(app.server, 'mail', 'bull'));
    expect(findings.find(({ id }) => id === 'rate-limit').fix).toContain('lower the global rate limit');

    for (const max of [5, 2]) {
      const worker = app.startWorker(null, { limiter: { max: 1, duration: HOUR } });
      await app.queue.setGlobalRateLimit(max, HOUR);
      await app.queue.removeRateLimitKey();
      const jobs = await Promise.all(Array.from({ length: 10 }, () => takeJob(worker)));
      expect(jobs.filter(Boolean)).toHaveLength(max);
    }
  });
});
