/**
 * Every lesson, field note and finding that tells the reader to change data. Each row quotes the advice and follows it
 * on a queue with plain jobs, a scheduler and a flow. All three then run for three hours.
 */
import Bull from 'bull-4';
import {
  DelayedError,
  QueueEvents,
  UnrecoverableError,
  WaitingChildrenError,
  WaitingError,
  Worker,
  type FlowJob,
  type RepeatOptions,
} from 'bullmq';
import { Queue as Queue4 } from 'bullmq-4';
import { Queue as Queue5 } from 'bullmq-5';
import { afterAll, afterEach, beforeAll, expect, test, vi } from 'vitest';
import { DAY, HOUR, MINUTE } from '#lib/time.ts';
import { RealRedis } from '../../helpers/real-redis.ts';
import { applyFix, loadRecipe } from '../../helpers/recipe.ts';
import {
  cancelFlow,
  deleteListedJobs,
  recreateScheduler,
  recreateWithinLimit,
  removeExpiredJobs,
  restoreLostJobs,
  retryIfReady,
} from '../../helpers/remedies.ts';
import { ADVICE_TEXT, loadCode } from './advice-text.ts';
import { migrateFromBull, migrateFromBullMQ } from './migration-steps.ts';
import {
  at,
  closeAfterTest,
  HOURLY,
  MixedQueue,
  orderFlow,
  step,
  takeJob,
  TEMPLATE,
  UNDISTURBED,
  type Outcome,
} from './mixed-queue.ts';

interface Advice {
  readonly title: string;
  /** The words that the row follows, by their source in {@link ADVICE_TEXT}. `…` skips some text. */
  readonly says: Readonly<Record<string, string>>;
  readonly flow?: FlowJob;
  readonly schedule?: RepeatOptions;
  /** Causes the problem and follows the advice. */
  readonly follow: () => Promise<unknown>;
  /** What differs from {@link UNDISTURBED}. */
  readonly outcome?: Partial<Outcome>;
}

const POLLING = { timeout: 20_000, interval: 10 };
const NEXT_RUN = `repeat:hourly:${at('01:00')}`;
const INTERVAL = { every: HOUR, startDate: at('01:00') };
const HALF_PAST = { pattern: '30 * * * *', tz: 'UTC' };
const FAIL_PARENT = { failParentOnFailure: true };
const DELAYED = { delay: 20 * MINUTE };
const THROTTLED = { deduplication: { id: 'sync', ttl: DAY } };
const PAID_LAST = { flow: ['pack', 'pay', 'order'] };
const PARENT_RAN_EARLY = {
  unfinished: ['order', 'pay'],
  errors: ['Job order has pending dependencies. moveToFinished'],
};

let server: RealRedis, app: MixedQueue;

const alsoRuns = (...names: string[]) => ({ plain: [...UNDISTURBED.plain, ...names].toSorted() });
const setClock = (time: string) => vi.setSystemTime(at(time));
const retry = async (id: string) => retryIfReady(await app.job(id), app.queue);
const reviveScheduler = () => recreateScheduler(app.queue, 'hourly');

async function addRepeatable(OldQueue, repeat: RepeatOptions = HALF_PAST): Promise<Queue5> {
  const old = closeAfterTest(new OldQueue('mail', app.options));
  await old.add(TEMPLATE.name, TEMPLATE.data, { ...TEMPLATE.opts, repeat });
  return old;
}

async function cleanInBatches(grace: number, state: 'completed' | 'delayed'): Promise<void> {
  await expect.poll(() => app.queue.clean(grace, 1000, state), POLLING).toEqual([]);
}

/** Runs the ready jobs, including the scheduler's first, and interrupts the first start of one job of each kind. */
async function interruptEachKind(interrupt, options = {}): Promise<void> {
  const pending = new Set(['pack', 'welcome', 'digest']);
  setClock('01:00');
  await vi.waitUntil(async () => {
    await app.run((job, token) => pending.delete(job.name) && interrupt(job, token), options);
    return pending.size === 0 && (await app.queue.getWaitingCount()) === 0;
  }, POLLING);
}

const LOST_JOBS: readonly Advice[] = [
  {
    // This row only ties the steps to their wording. Their cases are in `lost-jobs.slow.test.ts`.
    title: 'an evicted job is restored, and the survivors are left alone',
    says: {
      'note jobs-vanish': [
        'add a billion to the id counter with `INCRBY`',
        'first wait as long as your slowest one takes',
        'returns that same job and its state isn’t `unknown`…An empty job with no name is only a leftover',
        '`completed` although your records say that its work wasn’t done',
        'each missing job whose work isn’t done',
        '`queue.remove(id)`…after a restart or failover, or if another job has that id…wait and repeat the step',
        'only if the work still needs doing',
        'its original options…the time that is left…If it had no `jobId`, derive one…Save that id in the record',
        'Don’t use these steps…Unless the cause was a restart or failover, pass every deduplication id that isn’t in throttle mode',
        'If the job that it names is missing, [remove the key]…even if you have no record of that job or its work is done',
        'whatever the cause, if a job is missing and its work still needs doing, add it as your application normally would',
        'with current data and a new job id. In throttle mode, add it without `deduplication`',
        'An old job can still run last',
        'If the scheduler or its pending run is still missing, [recreate the scheduler]…with the settings in your code',
        'a missing job still needs to run…when every child is `completed` or missing…failed its last attempt',
        'keep its queues paused…`queue.remove()`, parents first…Never remove an id that another job has',
        'add the whole flow again…record its new ids',
      ].join('…'),
    },
    async follow() {
      await app.add('sync', THROTTLED);
      await app.redis('DEL bull:mail:sync');
      await app.redis('INCRBY bull:mail:id 1000000000');
      await restoreLostJobs(app.queue, app.records);
    },
    // The steps don't clear a deduplicated job's leftover id, so it runs as an empty job.
    outcome: alsoRuns('sync', 'undefined {}'),
  },
  {
    title: 'a due time that was changed is taken from the records, because the example undoes the change',
    says: { 'note atomic-not-rollback': 'undoes any `changeDelay()`, so take a changed due time from your records' },
    async follow() {
      for (const name of ['example', 'records']) await (await app.add(name, { delay: DAY })).changeDelay(HOUR);
      await app.redis('ZREM bull:mail:delayed example records');
      await applyFix('fix-recover-lost-jobs', { queue: app.queue, ids: ['example'] });
      expect(await app.job('example')).toMatchObject({ delay: DAY });
      app.records.job('records').dueAt = Date.now() + HOUR;
      await restoreLostJobs(app.queue, app.records);
    },
    outcome: alsoRuns('records'),
  },
  {
    title: 'an evicted scheduler and global limits are declared again',
    says: { 'note jobs-vanish': 'Set any lost global limits again…repeat it once that run’s due time has passed' },
    async follow() {
      const setLimits = () => Promise.all([app.queue.setGlobalConcurrency(1), app.queue.setGlobalRateLimit(100, 1000)]);
      const getLimits = () => Promise.all([app.queue.getGlobalConcurrency(), app.queue.getGlobalRateLimit()]);
      await setLimits();
      await app.redis('DEL bull:mail:meta bull:mail:repeat bull:mail:repeat:hourly');
      expect(await getLimits()).toEqual([null, null]);
      await setLimits();
      expect(await getLimits()).toEqual([1, { max: 100, duration: 1000 }]);
      const second = app.openWorker();
      await app.run(async () => {
        expect(await takeJob(second)).toBeUndefined();
      });
      await expect(restoreLostJobs(app.queue, app.records)).rejects.toThrow('job ID already exists');
      setClock('01:00');
      await app.run();
      expect(await app.queue.getDelayedCount()).toBe(0);
      await app.queue.upsertJobScheduler('hourly', HOURLY, TEMPLATE);
    },
  },
  {
    title: 'a job of each kind is restored after a script fails',
    says: { 'note atomic-not-rollback': 'delete the bad key…[restore it]' },
    flow: orderFlow({}, DELAYED),
    async follow() {
      await app.run();
      await app.add('first', { delay: 1 });
      await app.add('sync', { ...DELAYED, deduplication: { id: 'sync' } });
      setClock('01:01');
      await app.redis('SET bull:mail:events oops');
      await expect(app.run()).rejects.toThrow('WRONGTYPE');
      await app.redis('DEL bull:mail:events');
      for (const id of ['later', 'sync', NEXT_RUN, 'pack']) expect(await app.queue.getJobState(id)).toBe('unknown');
      await restoreLostJobs(app.queue, app.records);
    },
    outcome: { ...alsoRuns('first', 'sync'), scheduler: ['02:00', '03:00'], flow: ['pay', 'pay', 'pack', 'order'] },
  },
  {
    title: 'a new prefix is filled from the reader’s records',
    says: {
      'note key-prefix': 'starts an empty queue, so add the outstanding jobs, flows and schedulers',
      'message key-prefix': 'starts an empty queue',
    },
    async follow() {
      app = new MixedQueue(server, 'shop');
      expect([await app.queue.count(), await app.queue.getJobSchedulers()]).toEqual([0, []]);
      await app.fill();
    },
  },
  {
    title: 'a scheduler moves to a tagged prefix while the old jobs finish',
    says: {
      'note crossslot':
        'keep the old workers…without its startup upsert…[recreate it]…use the new queue for the last step',
      'shared advice': 'Existing jobs and schedulers don’t move',
    },
    async follow() {
      const tagged = new MixedQueue(server, '{app}');
      await recreateScheduler(app.queue, 'hourly', {}, tagged.queue);
      expect(await tagged.finish()).toEqual({ ...UNDISTURBED, plain: [], flow: [] });
    },
    outcome: { scheduler: [] },
  },
  {
    title: 'a moved scheduler runs in both queues if an old worker still upserts it at startup',
    says: { 'note crossslot': 'their next restart will bring it back' },
    async follow() {
      const tagged = new MixedQueue(server, '{app}');
      await recreateScheduler(app.queue, 'hourly', {}, tagged.queue);
      await app.queue.upsertJobScheduler('hourly', HOURLY, TEMPLATE);
      expect((await tagged.finish()).scheduler).toEqual(UNDISTURBED.scheduler);
      setClock('00:10');
    },
  },
];

const SCHEDULERS: readonly Advice[] = [
  ...[HOURLY, INTERVAL].flatMap((schedule) =>
    [`ZREM bull:mail:delayed ${NEXT_RUN}`, `DEL bull:mail:${NEXT_RUN}`].map((mistake): Advice => ({
      title: `a scheduler with ${Object.keys(schedule)[0]} is revived after ${mistake.split(' ')[0]}`,
      says: {
        'note zrem-kills-schedule':
          '`queue.removeJobScheduler(id)`…`queue.remove()`…`queue.upsertJobScheduler()`…`{ name, ...template }`…add `every` until it is in the future',
      },
      schedule,
      follow: () => app.redis(mistake).then(reviveScheduler),
    })),
  ),
  {
    // This row only ties the steps to their wording. Their cases are in `recreated-scheduler.slow.test.ts`.
    title: 'a recreated scheduler keeps within its limit',
    says: {
      'note zrem-kills-schedule': [
        'count the runs that have started, from your own records, and leave it alone if it has finished',
        'Lower it to the runs that are left, and then do the same in your code',
        'At startup, your code must also [skip the upsert if nothing has changed]',
        'Leave out `immediately`…start from the saved `next` or a past run’s due time',
      ].join('…'),
      'note limit-begins-anew':
        'If a restart has already reset the count, [recreate the scheduler]…with the runs that are left, or [remove it]…if there are none',
    },
    schedule: { ...HOURLY, limit: 2 },
    async follow() {
      setClock('01:00');
      await app.run();
      await recreateWithinLimit(app.records, 'hourly', (changes) => recreateScheduler(app.queue, 'hourly', changes));
    },
    outcome: { scheduler: ['01:00', '02:00'] },
  },
  {
    title: 'an upsert without the template erases the data',
    says: { 'note zrem-kills-schedule': 'Without the saved `name` and `template`' },
    follow: () => app.queue.upsertJobScheduler('hourly', HOURLY),
    outcome: { scheduler: ['01:00 {}', '02:00 {}', '03:00 {}'] },
  },
  {
    title: 'an interval is changed',
    says: {
      'note changed-interval':
        '[Recreate the scheduler]…set `startDate` to when you want the next run…The saved `next` keeps the pending run’s time',
      'note old-offset': '[recreate the scheduler]',
    },
    schedule: INTERVAL,
    async follow() {
      const { next } = await app.queue.getJobScheduler('hourly');
      await recreateScheduler(app.queue, 'hourly', { every: 90 * MINUTE, startDate: next });
    },
    outcome: { scheduler: ['01:00', '02:30'] },
  },
  ...[HOURLY, { ...HOURLY, limit: 2 }].map((schedule): Advice => ({
    title: `a restart keeps an overdue run${'limit' in schedule ? ' and the limit' : ''}`,
    says: {
      'note lost-cron-run': '`upsertJobScheduler()`…only upsert if it has changed',
      'note limit-begins-anew': 'only upsert if it has changed',
    },
    schedule,
    async follow() {
      setClock('01:25');
      await loadRecipe('fix-upsert-if-changed')(app.queue, 'hourly', schedule, TEMPLATE);
    },
    outcome: { scheduler: ['01:25', '02:00', '03:00'].slice(0, schedule.limit) },
  })),
  {
    title: 'an existing scheduler is given a priority',
    says: {
      'note no-priority-first': 'Add `priority` to the `opts`…`queue.upsertJobScheduler()` once…while no run is due',
    },
    schedule: INTERVAL,
    follow: () =>
      app.queue.upsertJobScheduler('hourly', INTERVAL, { ...TEMPLATE, opts: { ...TEMPLATE.opts, priority: 1000 } }),
  },
  {
    title: 'drain() and clean() leave a schedule running if its run is delayed',
    says: {
      'note schedule-wont-go-away': '`drain()` and `clean()` don’t remove it',
      'note zrem-kills-schedule': '`drain()` spares it too',
    },
    follow: () => app.queue.drain(true).then(() => cleanInBatches(0, 'delayed')),
    outcome: { plain: [], flow: [] },
  },
  {
    title: 'unwanted schedules are removed, including both patterns of a job from BullMQ 5',
    says: {
      'note schedule-wont-go-away': '`queue.getJobSchedulers()` and call `queue.removeJobScheduler(key)`',
      // Its cases are in `recreated-scheduler.slow.test.ts`.
      'note limit-begins-anew':
        'save the `repeatJobKey`…`key` from `getJobSchedulers()`. Skip the add whenever that key is listed…call `removeJobScheduler(key)` first',
    },
    async follow() {
      await app.queue.upsertJobScheduler('copy', HOURLY, TEMPLATE);
      await addRepeatable(Queue5, HOURLY);
      const old = await addRepeatable(Queue5);
      const unwanted = (await old.getJobSchedulers()).filter(({ key }) => key !== 'hourly');
      expect(unwanted).toHaveLength(3);
      for (const { key } of unwanted) await (key === 'copy' ? app.queue : old).removeJobScheduler(key);
    },
  },
  {
    title: 'a listed scheduler is removed by its key, because the entry has no id',
    says: { 'lesson cheat-sheet': '`getJobSchedulers()` lists the id as `key`' },
    async follow() {
      const [{ id, key }] = await app.queue.getJobSchedulers();
      expect([await app.queue.removeJobScheduler(id), await app.queue.removeJobScheduler(key)]).toEqual([false, true]);
    },
    outcome: { scheduler: [] },
  },
  {
    title: 'a waiting run outlives its scheduler',
    says: { 'note schedule-wont-go-away': 'already waiting or active still goes ahead' },
    schedule: { every: HOUR },
    follow: () => app.queue.removeJobScheduler('hourly'),
    outcome: { scheduler: ['00:10'] },
  },
  {
    title: 'a repeatable job from BullMQ 4 is revived, and then removed',
    says: {
      'note zrem-kills-schedule':
        'use your original `queue.add()`…remove `immediately` from your code…add the job again with the same `repeat` options, but treat `limit` and `immediately` as described above',
      'note schedule-wont-go-away': '`queue.removeRepeatableByKey(key)`',
    },
    async follow() {
      const old = await addRepeatable(Queue4);
      const findPending = async () => (await old.getDelayed()).filter((job) => job.repeatJobKey?.startsWith('digest:'));
      await (await findPending())[0].remove();
      await addRepeatable(Queue4);
      const pending = await findPending();
      expect(pending).toHaveLength(1);
      await old.removeRepeatableByKey(pending[0].repeatJobKey);
    },
  },
  {
    title: 'a repeatable job from BullMQ 5 is removed by its options',
    says: {
      'note schedule-wont-go-away': '`removeRepeatable()` can miss a schedule unless you pass the original options',
    },
    async follow() {
      const old = await addRepeatable(Queue5);
      expect(await old.removeRepeatable(TEMPLATE.name, { pattern: HALF_PAST.pattern })).toBe(false);
      expect(await old.removeRepeatable(TEMPLATE.name, HALF_PAST)).toBe(true);
    },
  },
  ...Object.entries({ 4: Queue4, 5: Queue5 }).flatMap(([version, OldQueue]) =>
    ['before', 'after'].map((when): Advice => ({
      title: `a repeatable job from BullMQ ${version} is migrated ${when} the upgrade`,
      says:
        when === 'before'
          ? {
              'note stop-after-an-upgrade':
                'Skip to step 4 for an entry that you no longer want, or whose `endDate` has passed…waiting-children…no `processedOn`…`limit - job.opts.repeat.count + 1`…`upsertJobScheduler(id, …a new, unique id…an overdue run…let that run finish first…`removeRepeatableByKey(key)`…`repeat::`…`queue.remove(job.id)`…look again…until none is left…[no run is overdue]…upserts the schedulers, with the same ids…(/field-notes/limit-begins-anew/)',
            }
          : {
              'note stop-after-an-upgrade':
                '`ZRANGE bull:<queue>:repeat 0 -1`…data from your old code…`removeJobScheduler(key)`, and then look for its jobs',
              'message legacy-schedule': '`ZRANGE bull:<queue>:repeat 0 -1`',
            },
      async follow() {
        await addRepeatable(OldQueue);
        const isUpgraded = when === 'after';
        const queue = isUpgraded ? app.queue : closeAfterTest(new Queue5('mail', app.options));
        const keys = isUpgraded
          ? await app.redis('ZRANGE bull:mail:repeat 0 -1')
          : (await queue.getRepeatableJobs()).map(({ key }) => key);
        const key = keys.find((other) => other !== 'hourly');
        await migrateFromBullMQ(queue, { key, id: 'migrated', oldCode: { ...TEMPLATE, repeat: HALF_PAST } });
        expect(await app.queue.getJobSchedulers()).toHaveLength(2);
      },
      outcome: { scheduler: ['00:30', '01:00', '01:30', '02:00', '02:30', '03:00'] },
    })),
  ),
  {
    title: 'a repeatable job from Bull is moved to a new queue',
    says: {
      'note older-versions':
        "must be running, not paused…`getJobs(['delayed', 'waiting'])`…no `processedOn`…unless you no longer want that schedule or its `endDate` has passed…`upsertJobScheduler()`…without `count`, `key` and `jobId`…let any overdue run finish first…`removeRepeatable(job.name, job.opts.repeat)`…[no run is overdue]…upserts the schedulers, with the same ids…(/field-notes/limit-begins-anew/)…no waiting, paused, delayed or active jobs",
    },
    async follow() {
      const bull = closeAfterTest(new Bull('old-mail', { redis: app.options.connection }));
      await bull.add(TEMPLATE.name, TEMPLATE.data, { ...TEMPLATE.opts, repeat: { cron: '30 * * * *', tz: 'UTC' } });
      await migrateFromBull(bull, app.queue);
      expect([await bull.getRepeatableCount(), await bull.getDelayedCount()]).toEqual([0, 0]);
    },
    outcome: { scheduler: ['00:30', '01:00', '01:30', '02:00', '02:30', '03:00'] },
  },
];

const FAILURES: readonly Advice[] = [
  ...Object.entries({
    'one by one': async () => {
      for (const job of await app.queue.getFailed(0, 99)) await retryIfReady(job, app.queue);
    },
    'with their attempts reset': async () => {
      for (const job of await app.queue.getFailed(0, 99)) await job.retry('failed', { resetAttemptsMade: true });
    },
  }).map(([how, retryAll]): Advice => ({
    title: `failed jobs of each kind are retried ${how}`,
    says: { 'note failed-jobs': '`job.retry()`…resetAttemptsMade' },
    async follow() {
      setClock('01:00');
      await app.fail('welcome', 'digest', 'pay');
      expect(await app.queue.getFailedCount()).toBe(3);
      await retryAll();
    },
    outcome: PAID_LAST,
  })),
  {
    title: 'a failed parent is retried after its child',
    says: { 'note failed-jobs': '0 for both `failed` and `unprocessed`…Start with the jobs at the bottom of the flow' },
    flow: orderFlow(FAIL_PARENT),
    async follow() {
      await app.fail('pay');
      await retry('pay');
      await app.run();
      await retry('order');
    },
    outcome: PAID_LAST,
  },
  {
    title: 'an ignored child is retried after its parent has finished',
    says: { 'note failed-jobs': '`ignoreDependencyOnFailure`…wait until its parent has finished' },
    flow: orderFlow({ ignoreDependencyOnFailure: true }, DELAYED),
    async follow() {
      await app.fail('pay');
      expect(await retry('pay')).toBe(false);
      setClock('00:45');
      await app.run();
      await retry('pay');
    },
    outcome: { flow: ['pack', 'order', 'pay'] },
  },
  {
    title: 'retryJobs() runs a failed parent although its child fails again',
    says: { 'note failed-jobs': 'Avoid `queue.retryJobs()`…without waiting for their children' },
    flow: orderFlow(FAIL_PARENT),
    async follow() {
      await app.fail('pay');
      await app.queue.retryJobs();
      await app.fail('pay');
    },
    outcome: { flow: ['pack', 'order'], ...PARENT_RAN_EARLY },
  },
  {
    title: 'completed jobs outside a flow are rerun',
    says: { 'note not-failed': "isn’t part of a flow, call `job.retry('completed')`" },
    async follow() {
      setClock('01:00');
      await app.run();
      for (const id of ['welcome', NEXT_RUN]) await (await app.job(id)).retry('completed');
    },
    outcome: {
      ...alsoRuns('welcome'),
      scheduler: ['01:00', ...UNDISTURBED.scheduler],
    },
  },
  {
    title: 'a parent goes on without its failed child',
    says: { 'note stuck-parent': '`child.removeChildDependency()`' },
    follow: () => app.fail('pay').then(async () => (await app.job('pay')).removeChildDependency()),
    outcome: { flow: ['pack', 'order'], unfinished: ['pay'] },
  },
  {
    title: 'a stuck flow is cancelled',
    says: {
      'note stuck-parent': 'Pause its queues…`getActive()`…`queue.remove()` with the id of its top job…resume',
      'note failed-child-siblings': '[cancel the whole flow]',
    },
    flow: orderFlow({}, DELAYED),
    follow: () => app.fail('pay').then(() => cancelFlow(app.queue, ['order', 'pay', 'pack'])),
    outcome: { flow: [] },
  },
  {
    title: 'a parent starts as soon as a child fails',
    says: { 'note stuck-parent': '`continueParentOnFailure: true` releases its parent…can’t complete' },
    flow: orderFlow({ continueParentOnFailure: true }, DELAYED),
    follow: () => app.fail('pay'),
    outcome: { flow: ['order', 'pack'], ...PARENT_RAN_EARLY },
  },
  {
    title: 'cancelling the children of a waiting parent runs it',
    says: {
      'note failed-child-siblings':
        'Don’t rely on `removeUnprocessedChildren()`…deleting its last pending child releases it',
    },
    flow: orderFlow({ ...FAIL_PARENT, attempts: 3, backoff: MINUTE }, DELAYED),
    follow: () => app.fail('pay').then(async () => (await app.job('order')).removeUnprocessedChildren()),
    outcome: { flow: ['order'] },
  },
  {
    title: 'the jobs of a killed worker run again',
    says: { 'rule active-jobs': 'requeue stalled jobs…kill the worker', 'note close-hangs': 'exit the process' },
    flow: step('order', {}, [step('pack', {}, [step('pay')])]),
    async follow() {
      setClock('01:00');
      // All that Redis sees of a killed worker is that its locks expire.
      const killed = app.openWorker({ lockDuration: 1 });
      await vi.waitUntil(async () => !(await takeJob(killed)), POLLING);
      const checker = app.openWorker({ stalledInterval: 20 });
      await checker.startStalledCheckTimer();
      await expect.poll(() => app.queue.getActiveCount(), POLLING).toBe(0);
      await checker.close();
    },
  },
];

const HANDLERS: readonly Advice[] = [
  {
    title: 'old payloads are converted without losing a field',
    says: { 'note old-payloads': 'convert old versions at the start of the handler' },
    async follow() {
      setClock('01:00');
      const payloads = { welcome: { email: 'ann' }, pay: { to: 'ann' }, [NEXT_RUN]: { version: 2, to: 'ann' } };
      for (const [id, payload] of Object.entries(payloads)) {
        const job = await app.job(id);
        await job.updateData({ ...job.data, ...payload, orderId: 7 });
      }
      await app.run((job) => (job.data = loadCode('old-payloads')(job.data)));
      for (const id of Object.keys(payloads))
        expect((await app.job(id)).returnvalue).toMatchObject({ version: 2, to: 'ann', orderId: 7 });
    },
  },
  {
    title: 'jobs save their progress and return to the queue',
    says: {
      'note long-job-restarts':
        '`job.updateData()`, call `job.moveToWait(token)` and throw a `WaitingError`…`{ ...job.data, step }`',
    },
    follow: () =>
      interruptEachKind(async (job, token) => {
        await job.updateData({ ...job.data, step: 2 });
        await job.moveToWait(token);
        throw new WaitingError();
      }),
  },
  {
    title: 'jobs postpone themselves',
    says: {
      'message lock-lost': 'throw a `DelayedError` after `moveToDelayed(time, token)`',
      'lesson r4-04/back-into-the-delayed-set': '`await job.moveToDelayed(timestamp, token)`',
    },
    follow: () =>
      interruptEachKind(async (job, token) => {
        await job.moveToDelayed(at('01:05'), token);
        throw new DelayedError();
      }),
    outcome: { scheduler: ['01:05', '02:00', '03:00'] },
  },
  {
    title: 'jobs wait for children that they have added',
    says: {
      'message children-pending': '`job.moveToWaitingChildren(token)`',
      'note stuck-parent': '`moveToWaitingChildren()` and a `WaitingChildrenError`',
    },
    follow: () =>
      interruptEachKind(async (job, token) => {
        await app.add(`${job.name}-child`, { parent: { id: job.id, queue: 'bull:mail' } });
        if (await job.moveToWaitingChildren(token)) throw new WaitingChildrenError();
      }),
    outcome: alsoRuns('digest-child', 'pack-child', 'welcome-child'),
  },
  {
    title: 'jobs back off after a 429',
    says: {
      // Postponing a refused job is in `rate-limits.slow.test.ts`.
      'note rate-limit-429': '`queue.rateLimit(ms)`…and then throw…postpone it with `job.moveToDelayed()`',
      'note rate-limited-tie': '`queue.rateLimit()` first',
    },
    follow: () =>
      interruptEachKind(
        async () => {
          await app.queue.rateLimit(5);
          throw Worker.RateLimitError();
        },
        { limiter: { max: 100, duration: 5 } },
      ),
  },
  {
    title: 'skipped jobs fail, which blocks a parent but not a scheduler',
    says: {
      'note skip-late-job': 'throw an `UnrecoverableError`…blocks its parent',
      'rule failures': 'throw an `UnrecoverableError`',
    },
    follow: () => interruptEachKind(() => Promise.reject(new UnrecoverableError('late'))),
    outcome: {
      plain: ['later', 'urgent'],
      scheduler: ['02:00', '03:00'],
      flow: ['pay'],
      unfinished: ['order', 'pack', NEXT_RUN, 'welcome'],
    },
  },
];

const PRODUCERS: readonly Advice[] = [
  {
    title: 'an add is repeated with the same id',
    says: {
      'note after-commit': 'call this relay in a loop',
      'note command-timed-out': 'use the same one when you retry',
    },
    async follow() {
      // The row is never deleted, as if the relay had crashed.
      const db = { query: async () => ({ rows: [{ id: 'a', name: 'receipt', data: '{"for":"receipt"}' }] }) };
      await loadCode('after-commit')(db, app.queue);
      await loadCode('after-commit')(db, app.queue);
    },
    outcome: alsoRuns('receipt'),
  },
  {
    title: 'a finished job’s id is freed',
    says: { 'note same-jobid': 'If it has finished and isn’t part of a flow, `queue.remove(id)`' },
    async follow() {
      await app.run();
      for (const id of ['welcome', 'later']) {
        if ((await app.queue.getJobState(id)) === 'completed') await app.queue.remove(id);
        await app.add(id);
      }
    },
    outcome: alsoRuns('welcome'),
  },
  {
    title: 'a deduplication key is removed',
    says: {
      'note deduplication': '`queue.removeDeduplicationKey(id)` lets the next one through',
      'message option-not-finite': 'add the job again…`queue.removeDeduplicationKey(id)` first',
    },
    async follow() {
      await expect(app.add('sync', { ...THROTTLED, delay: Number.NaN })).rejects.toThrow(/NaN/);
      await app.add('ignored', THROTTLED);
      await app.queue.removeDeduplicationKey('sync');
      await app.add('sync', THROTTLED);
    },
    outcome: alsoRuns('sync'),
  },
  {
    title: 'a kept job only gives a new result under a new id',
    says: { 'note wait-until-finished': '`removeOnComplete: { age: 3600 }`…give each request its own `jobId`' },
    async follow() {
      const events = closeAfterTest(new QueueEvents('mail', app.options));
      const results = [];
      for (const [request, jobId] of ['quote-a', 'quote-a', 'quote-b'].entries()) {
        const job = await app.add('quote', { jobId, removeOnComplete: { age: 3600 } });
        await app.run(() => `result ${request}`);
        results.push(await job.waitUntilFinished(events, POLLING.timeout));
      }
      expect(results).toEqual(['result 0', 'result 0', 'result 2']);
    },
    outcome: alsoRuns('quote', 'quote'),
  },
];

const ORDER_AND_LIMITS: readonly Advice[] = [
  {
    title: 'delayed jobs of each kind are rescheduled',
    says: {
      'note changed-delay': '`changeDelay()`…`dueTime - Date.now()`',
      'lesson r4-01/promote-one-by-name': '`job.changeDelay(ms)`',
    },
    flow: orderFlow({}, { delay: 1000 * DAY }),
    async follow() {
      for (const id of ['later', NEXT_RUN, 'pack']) await (await app.job(id)).changeDelay(at('00:55') - Date.now());
    },
    outcome: { scheduler: ['00:55', '02:00', '03:00'] },
  },
  {
    title: 'delayed jobs are promoted one by one',
    says: {
      'note promote-jobs-forgets': '`job.promote()` on each job…Skip jobs that have a `repeatJobKey`',
      'lesson r4-01/promote-one-by-name': 'Call `job.promote()`',
      'lesson r4-01/zrangebyscore-promotion': '`job.promote()`',
    },
    flow: orderFlow({}, { delay: DAY }),
    follow: async () => loadRecipe('fix-promote-each')(app.queue),
  },
  {
    title: 'priorities are changed',
    says: {
      'note equal-scores': '`changePriority()`…a lower priority number',
      'note tier-past-2-21': 'Cap the priority at 2,097,151 before you call `changePriority()`',
      'note to-the-back-of-its-tier': '`job.changePriority({ priority: job.priority, lifo: true })`',
      // The cases for a job that uses ageing are in `ageing.slow.test.ts`.
      'lesson production/starvation':
        '`job.changePriority({ priority: 0, lifo: true })`…`changeDelay()`, `promote()` and a handler’s `moveToDelayed()`…Then move the job, and call `job.changePriority(',
    },
    flow: orderFlow({ priority: 5 }, { priority: 5 }),
    async follow() {
      const job = await app.job('pack');
      await job.changePriority({ priority: job.priority, lifo: true });
      await (await app.job('urgent')).changePriority({ priority: 0, lifo: true });
      for (const id of [NEXT_RUN, 'order']) await (await app.job(id)).changePriority({ priority: 4 });
      await (await app.job('welcome')).changePriority({ priority: 2_097_151 });
      expect(await app.run()).toEqual(['urgent', 'pack', 'pay', 'order', 'welcome']);
    },
    outcome: PAID_LAST,
  },
  {
    title: 'a changed priority is read back',
    says: { 'note to-the-back-of-its-tier': 'read `job.priority`, because `job.opts.priority` keeps its first value' },
    async follow() {
      await app.add('second', { priority: 30 });
      await (await app.job('second')).changePriority({ priority: 10 });
      expect(await app.job('second')).toMatchObject({ priority: 10, opts: { priority: 30 } });
    },
    outcome: alsoRuns('second'),
  },
  {
    title: 'a queue that BullMQ 5 and 6 share is resumed from version 6',
    says: {
      'note queue-is-paused': '`await queue.resume()`',
      'message obliterate-active': '`queue.resume()`',
      'rule limits': '`queue.resume()` from BullMQ 6',
    },
    async follow() {
      await app.queue.pause();
      await closeAfterTest(new Queue5('mail', app.options)).add('old', { for: 'old' });
      expect(await app.run()).toEqual([]);
      await app.queue.resume();
    },
    outcome: alsoRuns('old'),
  },
  ...Object.entries({
    raised: () => Promise.all([app.queue.setGlobalConcurrency(5), app.queue.setGlobalRateLimit(100, 60_000)]),
    removed: () => Promise.all([app.queue.removeGlobalConcurrency(), app.queue.removeGlobalRateLimit()]),
  }).map(([how, lift]): Advice => ({
    title: `global limits are set and then ${how}`,
    says: {
      'lesson r4-02/start-to-start': '`setGlobalConcurrency(1)`',
      'lesson r4-03/fifo-within-a-tier': '`setGlobalConcurrency(1)`',
      'note one-at-a-time': '`queue.setGlobalConcurrency(1)`',
      'note rate-limit-429': '`queue.setGlobalRateLimit(3, 2000)`',
      'rule limits':
        '`queue.setGlobalConcurrency()`…`queue.removeGlobalConcurrency()`…`queue.setGlobalRateLimit()`…`queue.removeGlobalRateLimit()`',
    },
    async follow() {
      await app.queue.setGlobalConcurrency(1);
      await app.queue.setGlobalRateLimit(1, 60_000);
      expect(await app.run()).toEqual(['pay']);
      await lift();
    },
  })),
  {
    title: 'a mistaken rate limit is removed',
    says: { 'rule limits': '`queue.removeRateLimitKey()`' },
    async follow() {
      await app.queue.setGlobalRateLimit(100, 60_000);
      await app.queue.rateLimit(Date.now());
      expect(await app.run()).toEqual([]);
      await app.queue.removeRateLimitKey();
    },
  },
];

const CLEANING: readonly Advice[] = [
  {
    title: 'removing a child releases its parent, and a scheduler’s job is refused',
    says: {
      'note hash-gone': '`job.remove()`…parent run without it',
      'lesson r4-01/sweep-on-the-workers-path': 'Use `job.remove()`',
    },
    async follow() {
      for (const id of ['welcome', 'pay']) await (await app.job(id)).remove();
      await expect((await app.job(NEXT_RUN)).remove()).rejects.toThrow('belongs to a job scheduler');
    },
    outcome: { plain: ['later', 'urgent'], flow: ['pack', 'order'] },
  },
  {
    title: 'completed jobs are cleaned in batches, part-way through a flow',
    says: {
      'note retention-not-working': 'Clean out the older jobs',
      'lesson production/memory': "`queue.clean(grace, 1000, 'completed')` until it returns no ids",
    },
    flow: orderFlow({}, { delay: 2 * HOUR }),
    async follow() {
      setClock('01:00');
      await app.run();
      setClock('01:30');
      await cleanInBatches(MINUTE, 'completed');
      expect(await app.queue.getCompletedCount()).toBe(0);
    },
  },
  {
    title: 'delayed jobs are deleted individually, which spares the flow and the scheduler',
    says: {
      'note busy': 'Leave out any job that has a `repeatJobKey` or a `parentKey`…pass each id to `queue.remove()`',
      'lesson r4-01/promote-one-by-name': 'Cancel it with `queue.remove(id)`',
    },
    flow: orderFlow({}, DELAYED),
    follow: () => deleteListedJobs(app.queue, 'getDelayed'),
    outcome: { plain: ['urgent', 'welcome'] },
  },
  {
    title: 'waiting jobs are deleted individually, which spares the flow and the scheduler',
    says: { 'note busy': '`getWaiting()` and `getPrioritized()` for waiting jobs' },
    schedule: { every: HOUR },
    async follow() {
      for (const getter of ['getWaiting', 'getPrioritized'] as const) await deleteListedJobs(app.queue, getter);
    },
    outcome: { plain: ['later'], scheduler: ['00:10', '01:10', '02:10'] },
  },
  {
    title: 'expired jobs are removed from outside the handler, which spares the flow and the scheduler',
    says: {
      'note skip-late-job': '`queue.remove(id)` for each expired job that doesn’t belong to a flow or a scheduler',
    },
    schedule: { every: HOUR },
    async follow() {
      setClock('00:30');
      await removeExpiredJobs(app.queue, (job) => loadRecipe('fix-skip-late-job')(job) > 10);
    },
    outcome: { plain: ['later'], scheduler: ['00:30', '01:10', '02:10'] },
  },
  {
    title: 'a worker deletes jobs as they complete',
    says: {
      'note keep-jobs': '`{ count: 0 }`',
      'note mixed-retention': 'Use one limit for each queue',
      'message retention-option': '`{ count: 0 }`',
    },
    async follow() {
      setClock('01:00');
      await app.run(undefined, { removeOnComplete: { count: 0 } });
      expect(await app.queue.getCompletedCount()).toBe(0);
    },
  },
  {
    title: 'orphaned hashes are deleted',
    says: { 'note orphaned-keys': '`queue.removeOrphanedJobs()`' },
    flow: orderFlow({}, DELAYED),
    async follow() {
      await app.run();
      await app.redis('DEL bull:mail:completed');
      expect(await app.queue.removeOrphanedJobs()).toBe(3);
    },
  },
  {
    title: 'a queue is obliterated once its active job has finished',
    says: { 'message obliterate-active': 'wait for the active ones to finish and call `obliterate()` again' },
    async follow() {
      await app.run(async () => {
        await expect(app.queue.obliterate()).rejects.toThrow('active jobs');
      });
      await app.queue.obliterate();
    },
    outcome: { plain: [], scheduler: [], flow: ['pay'] },
  },
  {
    title: 'the server gets more memory, noeviction and AOF, and a refused job is added again',
    says: {
      'message out-of-memory': 'add any refused jobs again',
      'shared advice': '`CONFIG SET maxmemory-policy noeviction`',
      'lesson production/connections': '`CONFIG SET appendonly yes`',
    },
    async follow() {
      await app.redis('CONFIG SET maxmemory 1');
      await expect(app.add('refused').finally(() => app.redis('CONFIG SET maxmemory 1gb'))).rejects.toThrow('OOM');
      await app.redis('CONFIG SET maxmemory-policy noeviction');
      await app.redis('CONFIG SET appendonly yes');
      await expect.poll(() => app.redis('INFO persistence'), POLLING).toContain('aof_rewrite_in_progress:0');
      await app.add('refused');
    },
    outcome: alsoRuns('refused'),
  },
];

const ADVICE = [LOST_JOBS, SCHEDULERS, FAILURES, HANDLERS, PRODUCERS, ORDER_AND_LIMITS, CLEANING].flat();

beforeAll(async () => {
  server = await RealRedis.start();
});
afterEach(() => vi.useRealTimers());
afterAll(() => server.stop());

test.each(ADVICE.map((row) => [row.title, row] as const))(
  '%s',
  async (_, { says, flow, schedule, follow, outcome }) => {
    await server.call('FLUSHALL');
    app = new MixedQueue(server);
    await app.fill(flow, schedule);
    await follow();
    expect(await app.finish()).toEqual({ ...UNDISTURBED, ...outcome });

    const missing = Object.entries(says).filter(
      ([source, quote]) => !quote.split('…').every((words) => ADVICE_TEXT.get(source)?.includes(words)),
    );
    expect(missing, 'quotes that the advice no longer contains').toEqual([]);
  },
);

const WRITE =
  /(?<=`(?:await )?(?:\w+\.)?)(?:(?:remove|retry|promote|change|move|upsert|setGlobal)\w*|clean|drain|obliterate|resume|rateLimit|updateData)(?=\()/g;

/** Calls that a text names as a cause or a warning, without advising them. */
const MENTIONS: Readonly<Record<string, readonly string[]>> = {
  'lesson production/memory': ['drain', 'obliterate'],
  'lesson production/monitoring': ['changeDelay'],
  'lesson production/starvation': ['promoteJobs'],
  'lesson r4-01/promote-one-by-name': ['promoteJobs'],
  'note busy': ['drain', 'clean'],
  'note completed-by-hand': ['moveToCompleted', 'moveToFailed'],
  'note deduplication': ['clean', 'remove'],
  'note high-cpu': ['drain', 'rateLimit'],
  'note orphaned-keys': ['clean'],
  'note promote-jobs-forgets': ['promoteJobs'],
  'note queue-is-paused': ['obliterate'],
  'note score-says-when': ['changeDelay'],
  'note skip-late-job': ['changeDelay', 'moveToDelayed'],
  'rule failures': ['moveToDelayed', 'rateLimit'],
  'rule late-starts': ['changeDelay', 'moveToDelayed'],
  'rule limits': ['rateLimit'],
  'rule troubles': ['changePriority'],
  'rule workers': ['promote'],
  'rule replies/job-status': ['changeDelay'],
  'rule replies/job-history': ['promote', 'changeDelay'],
};

test('a row quotes every call in the advice that changes data', () => {
  // The cheat sheet lists the API without recommending any of it.
  const texts = [...ADVICE_TEXT].filter(([source]) => source !== 'lesson cheat-sheet');
  const untested = texts.flatMap(([source, text]) => {
    const quoted = new Set(ADVICE.flatMap(({ says }) => says[source]?.match(WRITE) ?? []));
    return [...new Set(text.match(WRITE))]
      .filter((call) => !quoted.has(call) && !MENTIONS[source]?.includes(call))
      .map((call) => `${source}: ${call}`);
  });
  expect(untested).toEqual([]);
});
