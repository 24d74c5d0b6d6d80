/** Every operation that the course recommends, on a queue that already holds data. */
import { runInThisContext } from 'node:vm';
import { afterAll, beforeAll, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { readMarkedExample } from '#course/lesson/code/example-files.ts';
import { findRegions } from '#course/lesson/code/example-source.ts';
import {
  BULLMQ_VERSIONS,
  COUNTS,
  everyJob,
  LivedInQueue,
  MONTHLY,
  OVERDUE,
  TENANTS,
} from '../../helpers/lived-in-queue.ts';
import { loadRecipe } from '../../helpers/recipe.ts';
import { deleteListedJobs } from '../../helpers/remedies.ts';
import { ADVICE_TEXT } from './advice-text.ts';

const HOUR = 3_600_000;
/** This date is in the past, so none of the queue's other delayed jobs become due. */
const at = (time: string): number => Date.parse(`2020-01-01T${time}Z`);
const FAILED_IN_FLOWS = 'charge tax flight booking trip wages pensions payroll approve upload'.split(' ');
const each = (ids: readonly string[], change: string) => Object.fromEntries(ids.map((id) => [`mail:${id}`, change]));

describe.each(BULLMQ_VERSIONS)('BullMQ $version', ({ version, bullmq }) => {
  let app: LivedInQueue, queue, redis;
  beforeAll(async () => {
    app = await LivedInQueue.start(bullmq);
    ({ queue, redis } = app);
  });
  beforeEach(() => app.reset());
  afterAll(() => app.stop());

  const nextRunOf = async (id) => `repeat:${id}:${(await queue.getJobScheduler(id)).next}`;
  const pendingOptions = async (id) => (await queue.getJob(await nextRunOf(id))).opts;
  const firstHeartbeat = async () =>
    (await queue.getRanges(['completed'], 0, -1)).find((id) => id.startsWith('repeat:'));
  function openQueue(defaultJobOptions) {
    const opened = new bullmq.Queue('mail', { ...app.options, defaultJobOptions });
    onTestFinished(() => opened.close());
    return opened;
  }
  async function cleanInBatches(grace: number, state: 'completed' | 'failed'): Promise<void> {
    while ((await queue.clean(grace, 1000, state)).length > 0);
  }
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
      delayed: COUNTS.delayed + TENANTS + 6,
      failed: COUNTS.failed + FAILED_IN_FLOWS.length,
      prioritized: COUNTS.prioritized,
      waiting: COUNTS.wait + 2,
      'waiting-children': 3,
    });
  });

  describe('cleaning', () => {
    test('cleaning completed jobs removes nothing else', async () => {
      const heartbeat = await firstHeartbeat();
      expect(await app.changesFrom(() => cleanInBatches(HOUR, 'completed'))).toEqual({});
      expect(await app.changesFrom(() => cleanInBatches(0, 'completed'))).toEqual({
        ...everyJob('completed', 'completed → gone'),
        [`mail:${heartbeat}`]: 'completed → gone',
      });
    });

    test.each([
      ['a job id', { jobId: 'order-1' }],
      ['a deduplication key', { deduplication: { id: 'order-1', ttl: 24 * HOUR } }],
    ])('cleaning frees %s, unless the job is within the grace period', async (_, options) => {
      const add = () => queue.add('card', {}, { ...options, lifo: true });
      await add();
      await (await app.startWorker().getNextJob('token')).moveToCompleted(null, 'token', false);
      await cleanInBatches(HOUR, 'completed');
      expect(await app.changesFrom(add)).toEqual({});
      await cleanInBatches(0, 'completed');
      expect(Object.values(await app.changesFrom(add))).toContain('new → wait');
    });

    test.each([
      ['removeOnComplete: true keeps', true, () => {}, 'card'],
      [
        'a removeOnComplete limit keeps',
        false,
        () => finishOne('completed', { removeOnComplete: { count: 1 } }),
        'card',
      ],
      ['remove() deletes', false, () => queue.remove('card'), null],
    ])('%s a deduplication key that has a ttl', async (_, removeOnComplete, remove, holder) => {
      const deduplication = { id: 'order-1', ttl: HOUR };
      await queue.add('card', {}, { jobId: 'card', lifo: true, deduplication, removeOnComplete });
      await (await app.startWorker().getNextJob('token')).moveToCompleted(null, 'token', false);
      await remove();
      expect(await queue.getJob('card')).toBeUndefined();
      expect(await queue.getDeduplicationJobId('order-1')).toBe(holder);
    });

    test('cleaning works on a full server', async () => {
      const [, used] = /used_memory:(\d+)/.exec(await redis.info('memory'))!;
      await redis.config('SET', 'maxmemory', Number(used) - 100_000);
      try {
        await expect(queue.add('refused', {})).rejects.toThrow('OOM');
        await cleanInBatches(0, 'completed');
        expect(await queue.getCompletedCount()).toBe(0);
        await queue.add('accepted', {});
      } finally {
        await redis.config('SET', 'maxmemory', 0);
      }
    });

    test.each(['failParentOnFailure', 'ignoreDependencyOnFailure'])(
      'once the stuck parents are dealt with, cleaning failed children with %s leaves their parents alone',
      async (option) => {
        for (const id of ['ship', 'trip', 'payroll']) await queue.remove(id);
        for (const id of ['approve', 'upload']) await (await queue.getJob(id)).retry();
        await (await queue.getJob('tax')).removeChildDependency();
        const flows = new bullmq.FlowProducer(app.options);
        const children = [
          { name: 'box', queueName: 'mail', opts: { [option]: true } },
          { name: 'label', queueName: 'mail', opts: { jobId: 'label', lifo: true, [option]: true } },
        ];
        await flows.add({ name: 'pack', queueName: 'mail', children });
        await flows.close();
        await (await app.startWorker().getNextJob('token')).moveToFailed(new Error('no printer'), 'token', false);
        expect(await app.changesFrom(() => cleanInBatches(0, 'failed'))).toEqual({
          ...everyJob('failed', 'failed → gone'),
          'mail:label': 'failed → gone',
          'mail:tax': 'failed → gone',
        });
      },
    );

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

    test('drain() deletes waiting jobs, but keeps delayed ones unless it is passed true', async () => {
      expect(ADVICE_TEXT.get('note busy')).toContain(
        'deletes waiting jobs, but it keeps delayed ones unless you pass `true`',
      );
      const runs = await Promise.all(Object.keys(OVERDUE).map(nextRunOf));
      // Older versions mean to keep the schedulers' runs, but keep as many ids from the front of the queue instead.
      const mistakes = { ...each(runs, 'wait → stored'), ...each(['wait-0', 'wait-1'], 'edited') };
      expect(await app.changesFrom(() => queue.drain())).toEqual({
        ...everyJob('wait', 'wait → gone'),
        ...everyJob('prioritized', 'prioritized → gone'),
        ...(version !== 'latest' && mistakes),
      });
      expect(await app.changesFrom(() => queue.drain(true))).toMatchObject(everyJob('delayed', 'delayed → gone'));
    });

    test('clean() with a limit deletes no delayed job while schedulers’ runs fill its first batch', async () => {
      expect(ADVICE_TEXT.get('note busy')).toContain('With a limit, it only looks at the first batch');
      expect(await queue.clean(0, TENANTS, 'delayed')).toEqual([]);
      expect(await app.changesFrom(() => queue.clean(0, 0, 'delayed'))).toMatchObject(
        everyJob('delayed', 'delayed → gone'),
      );
    });

    test.each([
      ['getWaiting', 'wait'],
      ['getPrioritized', 'prioritized'],
    ] as const)('deleting the jobs that %s() lists empties only %s, and spares schedulers', async (getter, state) => {
      expect(await app.changesFrom(() => deleteListedJobs(queue, getter))).toEqual(everyJob(state, `${state} → gone`));
    });

    test('deleting waiting jobs reaches those that a worker shifts onto an earlier page', async () => {
      const worker = app.startWorker();
      const getWaiting = queue.getWaiting.bind(queue);
      const spy = vi.spyOn(queue, 'getWaiting').mockImplementationOnce(async (...range) => {
        const page = await getWaiting(...range);
        await worker.getNextJob('token');
        return page;
      });
      onTestFinished(() => spy.mockRestore());
      expect(await app.changesFrom(() => deleteListedJobs(queue, 'getWaiting'))).toEqual({
        ...everyJob('wait', 'wait → gone'),
        'mail:wait-0': 'wait → active',
        'mail:wait-0:lock': 'new → stored',
      });
    });

    test('deleting delayed jobs individually reaches them all, and spares schedulers and flows', async () => {
      expect(await app.changesFrom(() => deleteListedJobs(queue, 'getDelayed'))).toEqual({
        ...everyJob('delayed', 'delayed → gone'),
        'mail:sync': 'delayed → gone',
        'mail:de:sync': 'stored → gone',
      });
    });

    test('removeOrphanedJobs() deletes hashes without a state, including those of lost jobs, but misses ids with colons', async () => {
      await queue.add('order', {}, { jobId: 't:1:o', delay: HOUR });
      await redis.zrem('bull:mail:completed', 'completed-1');
      await redis.zrem('bull:mail:delayed', 'delayed-1', 't:1:o');
      expect(await app.changesFrom(() => queue.removeOrphanedJobs())).toEqual({
        'mail:completed-1': 'stored → gone',
        'mail:delayed-1': 'stored → gone',
      });
    });
  });

  describe('promoting and retrying', () => {
    test('the promotion recipe keeps priorities and leaves schedulers alone', async () => {
      expect(await app.changesFrom(() => loadRecipe('fix-promote-each')(queue))).toEqual({
        ...everyJob('delayed', (n) => (n % 3 === 0 ? 'delayed → wait' : 'delayed → prioritized')),
        ...each(['sync', 'hotel', 'order:42:credit'], 'delayed → wait'),
      });
    });

    test('promoteJobs() also promotes the next run of a scheduler', async () => {
      const run = await nextRunOf('monthly');
      expect(await app.changesFrom(() => queue.promoteJobs())).toMatchObject({ [`mail:${run}`]: 'delayed → wait' });
    });

    test('promoteJobs() keeps priorities except on BullMQ 5', async () => {
      expect(await app.changesFrom(() => queue.promoteJobs())).toMatchObject(
        everyJob('delayed', (n) => (version === 'latest' && n % 3 > 0 ? 'delayed → prioritized' : 'delayed → wait')),
      );
    });

    test('job.retry() changes one job, and loses its priority on BullMQ 5', async () => {
      const job = await queue.getJob('failed-1');
      expect(await app.changesFrom(() => job.retry('failed', { resetAttemptsMade: true }))).toEqual({
        'mail:failed-1': version === '5.81.6' ? 'failed → wait' : 'failed → prioritized',
      });
      expect((await queue.getJob('failed-1')).attemptsMade).toBe(0);
    });

    test('retryJobs() retries every stored failure, and keeps priorities except on BullMQ 5', async () => {
      expect(await app.changesFrom(() => queue.retryJobs())).toMatchObject({
        ...everyJob('failed', (n) => (version === 'latest' && n % 2 > 0 ? 'failed → prioritized' : 'failed → wait')),
        ...each(FAILED_IN_FLOWS, 'failed → wait'),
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

    test('the short check keeps the name, data and retries when the pattern changes', async () => {
      const [listing] = findRegions(readMarkedExample('compare-the-pattern')!, 'shown');
      const boot = runInThisContext(`(queue) => { ${listing.split('setClock')[0]} return boot(); }`);
      const template = { name: 'digest', data: { list: 'customers' }, opts: { attempts: 5 } };
      await queue.upsertJobScheduler('digest', { pattern: '0 9 1 1 *', tz: 'UTC' }, template);
      await boot(queue);
      expect(await queue.getJobScheduler('digest')).toMatchObject({ pattern: '0 * * * *' });
      expect(await queue.getJob(await nextRunOf('digest'))).toMatchObject(template);
    });

    test('the cron recipe leaves an unchanged cron schedule alone, and changes only a schedule that differs', async () => {
      const declareCron = loadRecipe('skip-unchanged-upsert');
      expect(await app.changesFrom(() => declareCron(queue, 'monthly', MONTHLY.pattern, 'UTC'))).toEqual({});
      const changes = await app.changesFrom(() => declareCron(queue, 'monthly', '0 0 2 1 *', 'UTC'));
      expect(Object.keys(changes).filter((name) => !name.startsWith('mail:repeat:monthly'))).toEqual([]);
      expect(await queue.getJobScheduler('monthly')).toMatchObject({ pattern: '0 0 2 1 *' });
    });

    test.each([
      ['passes', { name: 'send', data: { to: 'all' }, opts: { attempts: 5, backoff: 1000 } }],
      ['leaves out', undefined],
      ['has undefined fields in', { name: undefined, data: undefined, opts: undefined }],
    ])(
      'the cron recipe keeps the name, data and retries when a caller who %s the template changes the hour',
      async (_, template) => {
        const declareCron = loadRecipe('skip-unchanged-upsert');
        const stored = { name: 'send', data: { to: 'all' }, opts: { attempts: 5, backoff: 1000 } };
        await queue.upsertJobScheduler('yearly', { pattern: '0 9 1 1 *', tz: 'UTC' }, stored);
        const declare = (pattern, given) => declareCron(queue, 'yearly', pattern, 'UTC', given);
        const pendingJob = async () => queue.getJob(await nextRunOf('yearly'));
        expect(await app.changesFrom(() => declare('0 9 1 1 *', template))).toEqual({});
        await declare('0 8 1 1 *', template);
        expect((await queue.getJobScheduler('yearly')).pattern).toBe('0 8 1 1 *');
        expect(await pendingJob()).toMatchObject({
          name: 'send',
          data: { to: 'all' },
          opts: { attempts: 5, backoff: { delay: 1000 } },
        });
        await declare('0 8 1 1 *', { data: { to: 'staff' } });
        expect(await pendingJob()).toMatchObject({ name: 'send', data: { to: 'staff' }, opts: { attempts: 5 } });
        await declare('0 8 1 1 *', { data: null });
        expect((await pendingJob()).data).toEqual({});
      },
    );

    test('the cron recipe drops a limit, a start date and an end date, but only when it upserts', async () => {
      const bounds = { limit: 2, startDate: Date.now() + HOUR, endDate: Date.now() + 20_000 * HOUR };
      await queue.upsertJobScheduler('yearly', { pattern: '0 9 1 1 *', tz: 'UTC', ...bounds });
      async function boundsAfter(pattern) {
        await loadRecipe('skip-unchanged-upsert')(queue, 'yearly', pattern, 'UTC');
        const { limit, startDate, endDate } = await queue.getJobScheduler('yearly');
        return { limit, startDate, endDate };
      }
      expect(await boundsAfter('0 9 1 1 *')).toEqual(bounds);
      expect(await boundsAfter('0 8 1 1 *')).toEqual({});
    });

    test.each([undefined, null])(
      'the cron recipe upserts only once when the time zone is %s and the name is undefined',
      async (tz) => {
        const on = openQueue({ attempts: 2 });
        const upsert = vi.spyOn(on, 'upsertJobScheduler');
        const template = { name: undefined, data: { to: 'all', cc: undefined }, opts: { attempts: undefined } };
        const declare = () => loadRecipe('skip-unchanged-upsert')(on, 'yearly', '0 9 1 1 *', tz, template);
        await declare();
        await declare();
        expect(upsert).toHaveBeenCalledOnce();
      },
    );

    describe('the cron recipe, when only the options differ', () => {
      const declareCron = loadRecipe('skip-unchanged-upsert');
      const declare = (opts, on = queue) => declareCron(on, 'yearly', '0 9 1 1 *', 'UTC', { opts });
      const backoff = { type: 'exponential', delay: 1000, jitter: 0.5 };
      const many = { priority: 2, removeOnComplete: { count: 9, age: 60 }, removeOnFail: false, keepLogs: 3 };

      /** An upsert with the same template leaves the same keys, so this watches for the call. */
      async function expectNoUpsert(opts, on) {
        on.upsertJobScheduler = vi.fn();
        await declare(opts, on);
        expect(on.upsertJobScheduler).not.toHaveBeenCalled();
      }

      test.each([
        ['new retries', undefined, { attempts: 5, backoff }],
        ['a longer backoff', { attempts: 5, backoff }, { attempts: 5, backoff: { ...backoff, delay: 2000 } }],
        ['a backoff that becomes a number', { attempts: 5, backoff }, { attempts: 5, backoff: 3000 }],
        ['many options', { attempts: 2 }, { ...many, attempts: 5, backoff, lifo: undefined }],
        ['the removal of an option', { attempts: 5, priority: 2 }, { attempts: 5 }],
        ['the removal of every option', { attempts: 5, backoff }, {}],
      ])('applies %s, and then leaves the schedule alone', async (_, before, after) => {
        await declare(before);
        const changes = await app.changesFrom(() => declare(after));
        expect(Object.keys(changes).filter((name) => !name.startsWith('mail:repeat:yearly'))).toEqual([]);
        expect((await queue.getJobScheduler('yearly')).template?.opts ?? {}).toEqual(after);
        const { attempts, priority } = await pendingOptions('yearly');
        expect([attempts, priority]).toEqual([after.attempts ?? 0, after.priority]);
        await expectNoUpsert(after, openQueue());
      });

      test.each([
        { attempts: Number.MAX_SAFE_INTEGER },
        { attempts: 3, backoff: { ...backoff, jitter: 1 / 3 } },
        { attempts: 3, backoff: null, removeOnComplete: null },
      ])('leaves the schedule alone although Redis can’t store %j exactly', async (opts) => {
        await declare({ attempts: 2, backoff, removeOnComplete: 5 });
        await declare(opts);
        expect((await pendingOptions('yearly')).attempts).not.toBe(2);
        await expectNoUpsert(opts, openQueue());
      });

      test('applies the queue’s new defaults only if the template has options', async () => {
        await declare({ priority: 2 }, openQueue({ attempts: 2 }));
        await expectNoUpsert(undefined, openQueue({ attempts: 7 }));
        await declare({ priority: 2 }, openQueue({ attempts: 7 }));
        expect(await pendingOptions('yearly')).toMatchObject({ attempts: 7, priority: 2 });
        await expectNoUpsert({ priority: 2 }, openQueue({ attempts: 7 }));
      });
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

    test.each([
      ['directly', []],
      ['by way of a cron pattern', [{ pattern: '0 0 1 1 *' }]],
    ])('the recipe drops the old offset when a daily interval becomes hourly %s', async (_, steps) => {
      await redis.del('bull:mail:wait', 'bull:mail:prioritized');
      const worker = app.startWorker();
      const runNext = async () => (await worker.getNextJob('token')).moveToCompleted(null, 'token', false);
      const clock = vi.spyOn(Date, 'now').mockReturnValue(at('21:00'));
      onTestFinished(() => clock.mockRestore());
      await upsertIfChanged(queue, 'report', { every: 24 * HOUR });
      await runNext();
      clock.mockReturnValue(at('22:00'));
      for (const schedule of [...steps, { every: HOUR }]) await upsertIfChanged(queue, 'report', schedule);
      clock.mockReturnValue(at('23:30'));
      await runNext();
      expect((await queue.getJobScheduler('report')).next).toBe(at('24:00'));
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

  test('a worker’s limiter overrides the duration of a global rate limit only on BullMQ 5', async () => {
    await queue.setGlobalRateLimit(120, 60_000);
    const windowWith = async (limiter) => {
      await queue.removeRateLimitKey();
      await app.startWorker(null, { limiter }).getNextJob('token');
      return redis.pttl('bull:mail:limiter');
    };
    const mismatched = await windowWith({ max: 2, duration: 1000 });
    if (version === 'latest') expect(mismatched).toBeGreaterThan(30_000);
    else expect(mismatched).toBeLessThanOrEqual(1000);
    expect(await windowWith({ max: 120, duration: 60_000 })).toBeGreaterThan(30_000);
    expect(await windowWith(undefined)).toBeGreaterThan(30_000);
  });

  test.each([
    [{}, '10000'],
    [{ skipMetasUpdate: true }, '100'],
  ])('after another Queue connects with %j, the events limit is %s', async (options, limit) => {
    for (const extra of [{ streams: { events: { maxLen: 100 } } }, options]) {
      const other = new bullmq.Queue('mail', { ...app.options, ...extra });
      await other.getJobCounts();
      await other.close();
    }
    expect(await redis.hget('bull:mail:meta', 'opts.maxLenEvents')).toBe(limit);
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
    const exited = new Promise((resolve) => loadRecipe('graceful-shutdown')([worker], { exit: resolve }));
    spy.mockRestore();
    expect(await app.changesFrom(() => Promise.all([worker.run(), exited]))).toEqual({
      'mail:wait-0': 'wait → completed',
    });
  });
});
