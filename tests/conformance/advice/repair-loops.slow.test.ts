/** The loops that the course offers, when a job moves between the loop's read and its write. */
import * as four from 'bullmq-4';
import { Redis } from 'ioredis';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test, vi } from 'vitest';
import { readMarkedExample } from '#course/lesson/code/example-files.ts';
import { fireTime } from '#engine/queue/index.ts';
import { DAY, HOUR } from '#lib/time.ts';
import { incident as auction } from '#practice/on-call/incidents/auction/index.ts';
import { incident as expressParcels } from '#practice/on-call/incidents/express-parcels/index.ts';
import { incident as reminders } from '#practice/on-call/incidents/reminders/index.ts';
import { BULLMQ_VERSIONS } from '../../helpers/lived-in-queue.ts';
import { RealRedis } from '../../helpers/real-redis.ts';
import { applyFix, loadFunction, loadRecipe, runLoop } from '../../helpers/recipe.ts';
import { closeAfterTest, step, takeJob } from './mixed-queue.ts';

const IDS = ['job-a', 'job-b', 'job-c'];

let server, redis, queue, worker, warn;
beforeAll(async () => {
  server = await RealRedis.start();
  redis = new Redis(server.socketPath);
});
afterEach(() => vi.restoreAllMocks());
afterAll(() => redis.quit().then(() => server.stop()));

const states = (ids = IDS) => Promise.all(ids.map((id) => queue.getJobState(id)));
const fail = (job) => job.moveToFailed(new Error('declined'), 'token', false);
const warnings = () => warn.mock.calls.map((words) => words.join(' '));

async function addAndFail(options) {
  for (const jobId of IDS) {
    await queue.add('send', { campaign: 'flu', endsAt: Date.now() + DAY }, { jobId, ...options });
    await fail(await takeJob(worker));
  }
}

/** Runs `before` just before the first call to a method, and `after` before its caller gets the result. */
function interrupt(object, method, before, after = () => {}) {
  const original = object[method];
  vi.spyOn(object, method).mockImplementationOnce(async function (...args) {
    const result = await before(this);
    return original.apply(this, args).finally(() => after(result));
  });
}

const startJob = (job) => job.promote().then(() => takeJob(worker));
const removeJob = ({ id }) => queue.remove(id);
const restore = (...ids) => applyFix('fix-recover-lost-jobs', { queue, ids });

async function addLostJob(jobId, options) {
  const job = await queue.add('send', { for: jobId }, { jobId, delay: DAY, ...options });
  await redis.zrem('bull:mail:delayed', jobId);
  return job;
}

describe.each([...BULLMQ_VERSIONS, { version: '4.18.3', bullmq: four }])('BullMQ $version', ({ bullmq }) => {
  const { Job } = bullmq;
  beforeEach(async () => {
    await redis.flushall();
    const options = { connection: { path: server.socketPath }, skipStalledCheck: true };
    queue = closeAfterTest(new bullmq.Queue('mail', options));
    worker = closeAfterTest(new bullmq.Worker('mail', null, options));
    await worker.waitUntilReady();
    vi.spyOn(console, 'log').mockImplementation(() => {});
    warn = vi.spyOn(console, 'warn').mockImplementation(() => {});
  });

  const addFlow = (flow) =>
    closeAfterTest(new bullmq.FlowProducer({ connection: { path: server.socketPath } })).add(flow);

  describe('delayed jobs', () => {
    beforeEach(() => addAndFail({ attempts: 3, backoff: HOUR }));

    describe.each(
      Object.entries({
        'find-retries': () => runLoop(readMarkedExample('find-retries'), { queue }),
        'fix-promote-each': () => loadRecipe('fix-promote-each')(queue),
        'the solution to express-parcels': () => runLoop(expressParcels.exercise.solution, { queue }),
      }),
    )('%s', (_name, promoteAll) => {
      test.each([
        ['has started', 'active', startJob, undefined],
        ['ran and failed back into delayed', 'delayed', startJob, fail],
        ['was removed', 'unknown', removeJob, undefined],
      ])('reports a job that %s, and promotes the rest', async (_, state, before, after) => {
        interrupt(Job.prototype, 'promote', before, after);
        await promoteAll();
        expect(await states()).toEqual([state, 'waiting', 'waiting']);
        expect(warnings()).toEqual([expect.stringContaining('job-a')]);
      });
    });

    test('find-retries skips a listed id whose job has gone', async () => {
      await redis.del('bull:mail:job-a');
      await runLoop(readMarkedExample('find-retries'), { queue });
      expect(await states(['job-b', 'job-c'])).toEqual(['waiting', 'waiting']);
    });

    test('the solution to reminders reports a job that has started, and removes the rest', async () => {
      interrupt(Job.prototype, 'remove', startJob);
      await runLoop(reminders.exercise.solution, { queue, campaign: 'flu' });
      expect(await states()).toEqual(['active', 'unknown', 'unknown']);
      expect(warnings()).toEqual([expect.stringContaining('job-a')]);
    });

    test('the solution to auction reports a job that has started, and reschedules the rest', async () => {
      const { solution } = auction.exercise;
      const reschedule = loadFunction(solution, 'reschedule');
      interrupt(Job.prototype, 'changeDelay', startJob);
      await runLoop(solution, { queue, reschedule });
      expect((await queue.getDelayed()).map(({ delay }) => Math.round(delay / HOUR))).toEqual([24, 24]);
      expect(warnings()).toEqual([expect.stringContaining('job-a')]);
    });
  });

  describe.each([
    ['someone else has retried', (job) => job.retry(), 3],
    ['was removed', removeJob, 2],
  ])('a failed job that %s', (_, move, waiting) => {
    let moved;
    beforeEach(() => interrupt(Job.prototype, 'retry', (job) => move((moved = job))));
    async function expectTheRestRetried() {
      expect([await queue.getFailedCount(), await queue.getWaitingCount()]).toEqual([0, waiting]);
      expect(warnings()).toEqual([expect.stringContaining(moved.id)]);
    }

    test('is reported by retry-failed-jobs, which counts only the others', async () => {
      await addAndFail();
      expect(await loadRecipe('retry-failed-jobs')(queue, /declined/, new Date(0))).toBe(2);
      await expectTheRestRetried();
    });

    test('is reported by retry-a-payment, which retries the others', async () => {
      await addAndFail();
      await runLoop(readMarkedExample('retry-a-payment'), { queue });
      await expectTheRestRetried();
    });

    test('is reported by fix-stuck-parent, which retries the other children', async () => {
      await addFlow(
        step(
          'order',
          {},
          IDS.map((id) => step(id)),
        ),
      );
      for (let job; (job = await takeJob(worker));) await fail(job);
      const findBlockingChildren = loadRecipe('fix-stuck-parent');
      await runLoop(readMarkedExample('fix-stuck-parent'), { queue, redis, findBlockingChildren });
      await expectTheRestRetried();
    });
  });

  test('retry-a-payment skips a listed id whose job has gone', async () => {
    await addAndFail();
    await redis.del('bull:mail:job-b');
    await runLoop(readMarkedExample('retry-a-payment'), { queue });
    expect(await states(['job-a', 'job-c'])).toEqual(['waiting', 'waiting']);
  });

  describe('fix-recover-lost-jobs', () => {
    test('skips the jobs that have finished, and restores an overdue one', async () => {
      for (const jobId of ['deleted', 'kept']) {
        await queue.add('send', {}, { jobId, removeOnComplete: jobId === 'deleted' });
        await (await takeJob(worker)).moveToCompleted(null, 'token', false);
      }
      await redis.del('bull:mail:completed');
      await addLostJob('overdue', { timestamp: Date.now() - 2 * DAY });
      await restore('deleted', 'kept', 'overdue');
      expect([(await takeJob(worker)).data, await takeJob(worker)]).toEqual([{ for: 'overdue' }, undefined]);
    });

    test('keeps the due time of a job that is due tomorrow', async () => {
      const { timestamp } = await addLostJob('tomorrow');
      vi.spyOn(Date, 'now').mockReturnValue(timestamp + HOUR);
      await restore('tomorrow');
      expect(fireTime(Number(await redis.zscore('bull:mail:delayed', 'tomorrow')))).toBe(timestamp + DAY);
    });

    test('reports a job that someone else has restored and started, and restores the rest', async () => {
      for (const id of IDS) await addLostJob(id);
      interrupt(queue, 'remove', async () => {
        await queue.remove('job-a');
        await queue.add('send', {}, { jobId: 'job-a' });
        await takeJob(worker);
      });
      await restore(...IDS);
      expect(await states()).toEqual(['active', 'delayed', 'delayed']);
      expect(warnings()).toEqual([expect.stringContaining('job-a')]);
    });

    // BullMQ 4 has no deduplication.
    test.skipIf(bullmq === four)('reports a debounced job, whose old copy would block an update', async () => {
      const options = { delay: HOUR, deduplication: { id: 'edit', ttl: HOUR, extend: true, replace: true } };
      await addLostJob('old', { ...options, timestamp: Date.now() - 2 * HOUR });
      await redis.del('bull:mail:de:edit');
      await restore('old');
      await takeJob(worker);
      await queue.add('send', {}, { ...options, jobId: 'new' });
      expect(await states(['old', 'new'])).toEqual(['unknown', 'delayed']);
      expect(warnings()).toEqual([expect.stringContaining('old')]);
    });

    test('reports a parent, a child and a scheduler’s run, and leaves them alone', async () => {
      await addFlow(step('order', {}, [step('pay', { delay: DAY })]));
      const repeat = { pattern: '0 0 1 1 *' };
      const run = await (queue.upsertJobScheduler?.('report', repeat) ?? queue.add('report', {}, { repeat }));
      await redis.del('bull:mail:delayed', 'bull:mail:waiting-children');
      const ids = ['order', 'pay', run.id];
      await restore(...ids);
      expect(await states(ids)).toEqual(['unknown', 'unknown', 'unknown']);
      expect(await redis.exists(ids.map((id) => queue.toKey(id)))).toBe(3);
      expect(warnings()).toEqual(ids.map((id) => expect.stringContaining(id)));
    });
  });
});
