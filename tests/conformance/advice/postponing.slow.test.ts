/** Postponing (R4.04.3) or failing a job from inside its handler, on a queue that already holds data. */
import { once } from 'node:events';
import { afterAll, beforeAll, beforeEach, describe, expect, test, vi } from 'vitest';
import { BULLMQ_VERSIONS, LivedInQueue } from '../../helpers/lived-in-queue.ts';

const MINUTE = 60_000;
const PATIENTLY = { timeout: 10_000 };

describe.each(BULLMQ_VERSIONS)('BullMQ $version', ({ bullmq }) => {
  let app: LivedInQueue;
  beforeAll(async () => {
    app = await LivedInQueue.start(bullmq);
  });
  beforeEach(() => app.reset());
  afterAll(() => app.stop());

  const postponeUntil = (getTime: () => number) => async (job, token) => {
    await job.moveToDelayed(getTime(), token);
    throw new bullmq.DelayedError();
  };

  test('postponing moves only that job, to the given time, and uses no attempt', async () => {
    const dueTime = Date.now() + MINUTE;
    const changes = await app.changesFrom(async () => {
      const worker = app.startWorker(async (job, token) => {
        await worker.pause(true);
        await job.moveToDelayed(dueTime, token);
        throw new bullmq.DelayedError();
      });
      await vi.waitFor(async () => expect(await app.queue.getJobState('wait-0')).toBe('delayed'), PATIENTLY);
      await worker.close();
    });
    expect(changes).toEqual({ 'mail:wait-0': 'wait → delayed' });
    expect(Math.floor(Number(await app.redis.zscore('bull:mail:delayed', 'wait-0')) / 4096)).toBe(dueTime);
    expect(await app.queue.getJob('wait-0')).toMatchObject({ attemptsMade: 0, attemptsStarted: 1 });
  });

  describe('a job on its own', () => {
    let queue, workers;
    beforeEach(() => {
      queue = new bullmq.Queue('videos', app.options);
      workers = [];
      return () => Promise.all([...workers.map((worker) => worker.close()), queue.close()]);
    });
    function startWorker(handler, options = {}) {
      workers.push(new bullmq.Worker('videos', handler, { ...app.options, ...options }));
      return workers.at(-1);
    }

    test.each([
      ['a delay', () => MINUTE],
      ['a time in seconds', () => Math.floor((Date.now() + MINUTE) / 1000)],
    ])('runs in a loop when given %s, whatever its attempts and backoff', async (_, getTime) => {
      const { id } = await queue.add('film', {}, { attempts: 2, backoff: MINUTE });
      startWorker(postponeUntil(getTime));
      await vi.waitFor(async () => expect((await queue.getJob(id)).attemptsStarted).toBeGreaterThan(50), PATIENTLY);
      expect((await queue.getJob(id)).attemptsMade).toBe(0);
    });

    test('fails after maxStartedAttempts runs, with attempts to spare', async () => {
      await queue.add('film', {}, { attempts: 10 });
      const handler = vi.fn(postponeUntil(() => Date.now() + 10));
      const [job, error] = await once(startWorker(handler, { maxStartedAttempts: 3 }), 'failed');
      expect([error.message, await job.getState()]).toEqual(['job started more than allowable limit', 'failed']);
      expect(handler).toHaveBeenCalledTimes(3);
    });

    test('is postponed without the throw, but the worker reports a missing lock', async () => {
      const job = await queue.add('film', {});
      const errors: string[] = [];
      const worker = startWorker((active, token) => active.moveToDelayed(Date.now() + MINUTE, token));
      worker.on('error', ({ message }) => errors.push(message));
      await vi.waitFor(() => expect(errors[0]).toMatch(/^Missing lock for job/), PATIENTLY);
      expect(await job.getState()).toBe('delayed');
    });

    test.each([
      ['calls moveToFailed()', (job, token) => job.moveToFailed(new Error('bad'), token), 2, true],
      ['throws', () => Promise.reject(new Error('bad')), 2, false],
      ['throws an UnrecoverableError', () => Promise.reject(new bullmq.UnrecoverableError('bad')), 1, false],
    ])(
      'fails if its handler %s, with a lock error only from moveToFailed()',
      async (_, fail, attemptsMade, losesLock) => {
        const job = await queue.add('film', {}, { attempts: 2 });
        const errors: string[] = [];
        const worker = startWorker(fail).on('error', ({ message }) => errors.push(message));
        await vi.waitFor(async () => expect(await job.getState()).toBe('failed'), PATIENTLY);
        await worker.close();
        expect(await queue.getJob(job.id)).toMatchObject({ attemptsMade, failedReason: 'bad' });
        expect(errors.some((message) => message.startsWith('Missing lock for job'))).toBe(losesLock);
      },
    );

    test('stalls if the handler only throws, and fails the second time', async () => {
      const job = await queue.add('film', {});
      const worker = startWorker(() => Promise.reject(new bullmq.DelayedError()), {
        lockDuration: 200,
        stalledInterval: 100,
      });
      expect((await once(worker, 'stalled'))[0]).toBe(job.id);
      await vi.waitFor(async () => expect(await job.getState()).toBe('failed'), PATIENTLY);
      expect((await queue.getJob(job.id)).failedReason).toBe('job stalled more than allowable limit');
    });

    test('can be taken from its new owner by a worker that lost the lock, but only without the token', async () => {
      await queue.add('film', {});
      const job = await startWorker(null).getNextJob('old', { block: false });
      await app.redis.set(`bull:videos:${job.id}:lock`, 'new');
      await expect(job.moveToDelayed(Date.now() + MINUTE, 'old')).rejects.toThrow(/Lock mismatch/);
      expect(await job.getState()).toBe('active');
      await job.moveToDelayed(Date.now() + MINUTE);
      expect(await job.getState()).toBe('delayed');
    });
  });
});
