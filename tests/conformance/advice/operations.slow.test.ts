/** Every operation that the course recommends, on a queue that already holds data. */
import { once } from 'node:events';
import { afterAll, beforeAll, beforeEach, describe, expect, test, vi } from 'vitest';
import { BULLMQ_VERSIONS, COUNTS, everyJob, LivedInQueue, MONTHLY } from '../../helpers/lived-in-queue.ts';
import { loadRecipe } from '../../helpers/recipe.ts';

const HOUR = 3_600_000;

describe.each(BULLMQ_VERSIONS)('BullMQ $version', ({ version, bullmq }) => {
  let app: LivedInQueue, queue, redis;
  beforeAll(async () => {
    app = await LivedInQueue.start(bullmq);
    ({ queue, redis } = app);
  });
  beforeEach(() => app.reset());
  afterAll(() => app.stop());

  const nextRunOf = async (id) => `repeat:${id}:${(await queue.getJobScheduler(id)).next}`;
  const firstHeartbeat = async () =>
    (await queue.getRanges(['completed'], 0, -1)).find((id) => id.startsWith('repeat:'));
  /** Runs one new job ahead of the backlog. */
  async function finishOne(outcome, workerOptions) {
    await queue.add('next', {}, { jobId: 'next', lifo: true });
    const job = await app.startWorker(null, workerOptions).getNextJob('token');
    await (outcome === 'failed'
      ? job.moveToFailed(new Error('declined'), 'token', false)
      : job.moveToCompleted(null, 'token', false));
  }

  test('the queue starts with jobs in every state', async () => {
    expect(await queue.getJobCounts()).toMatchObject({
      active: COUNTS.active,
      completed: COUNTS.completed + 1,
      delayed: COUNTS.delayed + 3,
      failed: COUNTS.failed + 2,
      prioritized: COUNTS.prioritized,
      waiting: COUNTS.wait,
      'waiting-children': 1,
    });
  });

  describe('cleaning', () => {
    const cleanOldJobs = loadRecipe('job-retention');

    test('the recipe removes finished jobs but keeps failed children and their parents', async () => {
      const heartbeat = await firstHeartbeat();
      expect(await app.changesFrom(() => cleanOldJobs(queue, 0))).toEqual({
        ...everyJob('completed', 'completed → gone'),
        ...everyJob('failed', 'failed → gone'),
        [`mail:${heartbeat}`]: 'completed → gone',
      });
    });

    test('the recipe keeps recent jobs', async () => {
      expect(await app.changesFrom(() => cleanOldJobs(queue, HOUR))).toEqual({});
    });

    test('the recipe gets past more than a page of jobs that it must keep', async () => {
      await redis.del('bull:mail:wait', 'bull:mail:prioritized');
      const flows = new bullmq.FlowProducer(app.options);
      const children = Array.from({ length: 120 }, () => ({ name: 'child', queueName: 'mail' }));
      await flows.add({ name: 'parent', queueName: 'billing', children });
      await flows.close();
      await queue.upsertJobScheduler('once', { every: HOUR, limit: 1 });
      await queue.add('last', {}, { jobId: 'last' });
      const worker = app.startWorker();
      for (let n = 0; n < 122; n++) await (await worker.getNextJob('t')).moveToFailed(new Error('no'), 't', false);
      await cleanOldJobs(queue, 0);
      expect(await queue.getJobState('last')).toBe('unknown');
      expect(await queue.getFailedCount()).toBe(123);
    });

    test('the recipe works on a full server', async () => {
      const [, used] = /used_memory:(\d+)/.exec(await redis.info('memory'))!;
      await redis.config('SET', 'maxmemory', Number(used) - 200_000);
      try {
        await expect(queue.add('refused', {})).rejects.toThrow('OOM');
        await cleanOldJobs(queue, 0);
        expect(await queue.getJobCounts('completed', 'failed')).toEqual({ completed: 0, failed: 2 });
        await queue.add('accepted', {});
      } finally {
        await redis.config('SET', 'maxmemory', 0);
      }
    });

    test('cleaning failed jobs directly deletes one parent and releases the other', async () => {
      expect(await app.changesFrom(() => queue.clean(0, 1000, 'failed'))).toMatchObject({
        'mail:ship': 'waiting-children → gone',
        'billing:invoice': 'waiting-children → wait',
      });
    });

    test('a removeOnFail limit releases both parents', async () => {
      expect(await app.changesFrom(() => finishOne('failed', { removeOnFail: { count: 10 } }))).toMatchObject({
        'mail:ship': 'waiting-children → wait',
        'billing:invoice': 'waiting-children → wait',
      });
    });

    test('a removeOnComplete limit removes only completed jobs', async () => {
      const heartbeat = await firstHeartbeat();
      expect(await app.changesFrom(() => finishOne('completed', { removeOnComplete: { count: 1 } }))).toEqual({
        ...everyJob('completed', 'completed → gone'),
        [`mail:${heartbeat}`]: 'completed → gone',
        'mail:next': 'new → completed',
      });
    });

    test('with failParentOnFailure, the parent fails even though its child is removed', async () => {
      await redis.del('bull:mail:wait', 'bull:mail:prioritized');
      const flows = new bullmq.FlowProducer(app.options);
      const opts = { failParentOnFailure: true, removeOnFail: true };
      const { job } = await flows.add({
        name: 'parent',
        queueName: 'mail',
        children: [{ name: 'child', queueName: 'mail', opts }],
      });
      await flows.close();
      const ran = [];
      app.startWorker(async ({ name }) => {
        ran.push(name);
        throw new Error('declined');
      });
      await vi.waitUntil(async () => (await queue.getJobState(job.id)) === 'failed', { timeout: 20_000 });
      expect(ran).toEqual(['child']);
    });

    test('a short batch does not mean that clean() has finished, but an empty one does', async () => {
      const batches = [];
      const changes = await app.changesFrom(async () => {
        do batches.push((await queue.clean(0, 1000, 'delayed')).length);
        while (batches.at(-1) > 0);
      });
      expect(batches).toEqual([999, 52, 0]);
      expect(changes).toEqual({
        ...everyJob('delayed', 'delayed → gone'),
        'mail:sync': 'delayed → gone',
        'mail:de:sync': 'stored → gone',
      });
    });

    test('removeOrphanedJobs() deletes only hashes without a state, including those of lost jobs', async () => {
      await redis.zrem('bull:mail:completed', 'completed-1');
      await redis.zrem('bull:mail:delayed', 'delayed-1');
      expect(await app.changesFrom(() => queue.removeOrphanedJobs())).toEqual({
        'mail:completed-1': 'stored → gone',
        'mail:delayed-1': 'stored → gone',
      });
    });
  });

  describe('recovery', () => {
    const recoverLostJobs = loadRecipe('fix-recover-lost-jobs');

    test('changes nothing when no job is lost, even in a paused queue', async () => {
      await queue.pause();
      expect(await app.changesFrom(() => recoverLostJobs(queue, redis))).toEqual({});
    });

    test('restores lost jobs, but not finished jobs or parents with pending children', async () => {
      await redis.zrem('bull:mail:delayed', 'sync', 'delayed-1');
      await redis.zrem('bull:mail:prioritized', 'prioritized-7');
      await redis.del('bull:mail:completed', 'bull:mail:failed', 'bull:mail:waiting-children');
      expect(await app.changesFrom(() => recoverLostJobs(queue, redis))).toEqual({
        'mail:sync': 'stored → delayed',
        'mail:delayed-1': 'stored → delayed',
        'mail:prioritized-7': 'stored → delayed',
      });
      await app.startWorker().getNextJob('token');
      const states = ['sync', 'delayed-1', 'prioritized-7'].map((id) => queue.getJobState(id));
      expect(await Promise.all(states)).toEqual(['delayed', 'delayed', 'prioritized']);
    });

    test('an idle worker runs a recovered child, and then its parent', async () => {
      await (await queue.getJob('charge')).retry();
      await redis.del('bull:mail:wait', 'bull:mail:prioritized');
      await redis.del(await redis.keys('bull:mail:wait-*'), await redis.keys('bull:mail:prioritized-*'));
      const ran = [];
      await once(
        app.startWorker(async ({ id }) => void ran.push(id), { drainDelay: 0.2 }),
        'drained',
      );
      expect(await recoverLostJobs(queue, redis)).toEqual(['charge']);
      await vi.waitUntil(() => ran.length === 2, { timeout: 30_000 });
      expect(ran).toEqual(['charge', 'ship']);
    });
  });

  describe('promoting and retrying', () => {
    test('the promotion recipe keeps priorities and leaves schedulers alone', async () => {
      expect(await app.changesFrom(() => loadRecipe('fix-promote-each')(queue))).toEqual({
        ...everyJob('delayed', (n) => (n % 3 === 0 ? 'delayed → wait' : 'delayed → prioritized')),
        'mail:sync': 'delayed → wait',
      });
    });

    test('promoteJobs() also promotes the next run of a scheduler', async () => {
      const run = await nextRunOf('monthly');
      expect(await app.changesFrom(() => queue.promoteJobs())).toMatchObject({ [`mail:${run}`]: 'delayed → wait' });
    });

    test('job.retry() changes one job, and loses its priority on BullMQ 5', async () => {
      const job = await queue.getJob('failed-1');
      expect(await app.changesFrom(() => job.retry('failed', { resetAttemptsMade: true }))).toEqual({
        'mail:failed-1': version === 'pinned' ? 'failed → prioritized' : 'failed → wait',
      });
      expect((await queue.getJob('failed-1')).attemptsMade).toBe(0);
    });

    test('retryJobs() retries every stored failure and ignores priorities', async () => {
      expect(await app.changesFrom(() => queue.retryJobs())).toEqual({
        ...everyJob('failed', 'failed → wait'),
        'mail:charge': 'failed → wait',
        'mail:tax': 'failed → wait',
      });
    });
  });

  describe('schedulers', () => {
    const upsertIfChanged = loadRecipe('fix-upsert-if-changed');
    const SCHEDULES = [
      ['monthly', MONTHLY, { report: true }],
      ['heartbeat', { every: HOUR }, { beat: true }],
    ];

    test.each(SCHEDULES)('the recipe leaves an unchanged %s schedule alone', async (id, schedule, data) => {
      expect(await app.changesFrom(() => upsertIfChanged(queue, id, schedule, { data }))).toEqual({});
    });

    test.each(SCHEDULES)('the recipe revives %s after its next run is deleted', async (id, schedule, data) => {
      const run = await nextRunOf(id);
      await redis.zrem('bull:mail:delayed', run);
      const changes = await app.changesFrom(() => upsertIfChanged(queue, id, schedule, { data }));
      expect(Object.keys(changes).filter((name) => !name.startsWith(`mail:repeat:${id}`))).toEqual([]);
      const job = await queue.getJob(await nextRunOf(id));
      expect([await job.getState(), job.data]).toEqual(['delayed', data]);
      expect(Object.values(changes).filter((change) => change.endsWith('→ delayed'))).toHaveLength(1);
    });

    test('recreating a scheduler with a start date changes its interval and keeps its next run', async () => {
      const { next, template } = await queue.getJobScheduler('heartbeat');
      const changes = await app.changesFrom(async () => {
        await queue.removeJobScheduler('heartbeat');
        await queue.upsertJobScheduler('heartbeat', { every: 2 * HOUR, startDate: next }, template);
      });
      expect(changes).toEqual({ 'mail:repeat:heartbeat': 'edited', [`mail:repeat:heartbeat:${next}`]: 'edited' });
      expect((await queue.getJob(await nextRunOf('heartbeat'))).data).toEqual({ beat: true });
    });

    test('removing all but the newest waiting run clears the duplicates in a paused queue', async () => {
      await queue.pause();
      const start = Date.now();
      const clock = vi.spyOn(Date, 'now');
      for (const minute of [0, 1, 2]) {
        clock.mockReturnValue(start + minute * 60_000);
        await queue.upsertJobScheduler('sync', { every: 60_000 });
      }
      clock.mockRestore();
      const newest = await nextRunOf('sync');
      const runs = async () => (await queue.getWaiting()).filter((job) => job.repeatJobKey === 'sync');
      const duplicates = (await runs()).filter(({ id }) => id !== newest);
      expect(duplicates).toHaveLength(version === 'pinned' ? 2 : 0);
      expect(await app.changesFrom(() => Promise.all(duplicates.map((job) => job.remove())))).toEqual(
        Object.fromEntries(duplicates.map(({ id }) => [`mail:${id}`, 'wait → gone'])),
      );
      expect((await runs()).map(({ id }) => id)).toEqual([newest]);
    });

    test('removeJobScheduler() removes only the scheduler and its next run', async () => {
      const run = await nextRunOf('monthly');
      expect(await app.changesFrom(() => queue.removeJobScheduler('monthly'))).toEqual({
        'mail:repeat:monthly': 'repeat → gone',
        [`mail:${run}`]: 'delayed → gone',
      });
    });
  });

  test.each([
    ['remove()', () => queue.remove('completed-1'), { 'mail:completed-1': 'completed → gone' }],
    ['job.remove()', async () => (await queue.getJob('wait-1')).remove(), { 'mail:wait-1': 'wait → gone' }],
    [
      'changePriority()',
      async () => (await queue.getJob('prioritized-9')).changePriority({ priority: 10, lifo: true }),
      { 'mail:prioritized-9': 'edited' },
    ],
    ['changeDelay()', async () => (await queue.getJob('delayed-1')).changeDelay(5000), { 'mail:delayed-1': 'edited' }],
    [
      'job.promote()',
      async () => (await queue.getJob('delayed-1')).promote(),
      { 'mail:delayed-1': 'delayed → prioritized' },
    ],
    ['removeDeduplicationKey()', () => queue.removeDeduplicationKey('sync'), { 'mail:de:sync': 'stored → gone' }],
    ['pause() and resume()', () => queue.pause().then(() => queue.resume()), {}],
    ['setGlobalConcurrency()', () => queue.setGlobalConcurrency(1), { 'mail:meta': 'edited' }],
    ['setGlobalRateLimit()', () => queue.setGlobalRateLimit(100, 60_000), { 'mail:meta': 'edited' }],
    ['rateLimit()', () => queue.rateLimit(60_000), { 'mail:limiter': 'new → stored' }],
  ])('%s changes only its target', async (_, operation, expected) => {
    expect(await app.changesFrom(operation)).toEqual(expected);
  });

  test('a global rate limit takes its duration from a worker’s limiter', async () => {
    await queue.setGlobalRateLimit(120, 60_000);
    const windowWith = async (limiter) => {
      await queue.removeRateLimitKey();
      await app.startWorker(null, { limiter }).getNextJob('token');
      return redis.pttl('bull:mail:limiter');
    };
    expect(await windowWith({ max: 2, duration: 1000 })).toBeLessThanOrEqual(1000);
    expect(await windowWith({ max: 120, duration: 60_000 })).toBeGreaterThan(30_000);
    expect(await windowWith(undefined)).toBeGreaterThan(30_000);
  });

  test('the health check changes nothing and stays small with 1,000 priorities in a paused queue', async () => {
    await queue.pause();
    // A negative threshold makes every ready job late.
    const checkHealth = loadRecipe('health-check')(queue, redis, -1);
    let problems, stats;
    const changes = await app.changesFrom(async () => {
      await redis.config('RESETSTAT');
      problems = await checkHealth();
      stats = await redis.info('stats');
    });
    expect(changes).toEqual({});
    expect(Number(/total_commands_processed:(\d+)/.exec(stats)![1])).toBeLessThan(50);
    expect(problems.map((problem) => problem.split(':')[0])).toEqual([
      'paused',
      'no priority',
      'priority 1',
      ...Array.from({ length: 10 }, (_, n) => `priority ${COUNTS.prioritized - n}`),
    ]);
  });

  test.each(['SIGTERM', 'SIGINT'])('on %s, the shutdown recipe finishes one job and takes no more', async (signal) => {
    const listeners = new Map();
    const spy = vi.spyOn(process, 'on').mockImplementation((name, listener) => void listeners.set(name, listener));
    const worker = app.startWorker(async () => void listeners.get(signal)(), { autorun: false });
    const exited = new Promise((resolve) => loadRecipe('graceful-shutdown')(worker, resolve));
    spy.mockRestore();
    expect(await app.changesFrom(() => Promise.all([worker.run(), exited]))).toEqual({
      'mail:wait-0': 'wait → completed',
    });
  });
});
