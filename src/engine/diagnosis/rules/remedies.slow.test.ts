/**
 * Follows each remedy that changes data, on a faulty queue that also holds other jobs. It then checks what changed,
 * diagnoses the queue again, and runs every job that is ready.
 */
import { FlowProducer, Queue, Worker, type Job, type JobsOptions } from 'bullmq';
import { Queue as Queue4 } from 'bullmq-4';
import { Queue as Queue5 } from 'bullmq-5';
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { DAY, HOUR, MINUTE } from '#lib/time.ts';
import { compareInventories, takeInventory } from '#tests/helpers/lived-in-queue.ts';
import { RealRedis } from '#tests/helpers/real-redis.ts';
import { isAlarm, type Diagnosis } from '../diagnosis.ts';
import { evaluateCall, findSteps, listAdvisedSteps, readLinkedAdvice } from '../testing/remedies.ts';
import { diagnoseSnapshot, takeSnapshot } from '../testing/take-snapshot.ts';

interface Remedy {
  readonly name: string;
  /** The function or entry of `TROUBLES` that gives the advice, and the id of its finding. */
  readonly rule: readonly [owner: string, id: string];
  readonly cause: () => Promise<unknown>;
  /** The steps to follow, in order, under the names that `findSteps` gives them. */
  readonly steps: Readonly<Record<string, (call: Call) => Promise<unknown>>>;
  /** Set if the steps are on the page that the finding links to. */
  readonly isLinked?: boolean;
  /** Everything that may change, as {@link compareInventories} describes it. */
  readonly changes: Readonly<Record<string, string>>;
  /** The names of the jobs that then run, besides the two that were already waiting. */
  readonly runs?: readonly string[];
  /** How long after the cause the snapshot is taken, in ms. */
  readonly age?: number;
  /** Set if the finding describes recent history, and so remains as a note. */
  readonly leavesNote?: boolean;
}

/** Runs the step’s code from the advice. `scope` has any variables besides `queue`. */
type Call = (scope?: object, ...args: unknown[]) => Promise<unknown>;

const POLLING = { timeout: 20_000, interval: 10 };
const YEARLY = { pattern: '0 0 1 1 *', startDate: Date.now() + 2 * DAY };

let real: RealRedis;
let options: { connection: { path: string } };
let queue: Queue;
let worker: Worker;

beforeEach(async () => {
  real = await RealRedis.start();
  options = { connection: { path: real.socketPath } };
  queue = new Queue('mail', options);
  worker = new Worker('mail', null, { ...options, lockDuration: HOUR });
  await add('bounced');
  await fail();
  await add('sent', { deduplication: { id: 'sent', ttl: DAY } });
  await complete();
  await add('later', { delay: DAY });
  await queue.upsertJobScheduler('yearly', YEARLY);
  await addFlow('invoice', 'tax', 'billing');
});
afterEach(async () => {
  await Promise.all([worker.close(true), queue.close()]);
  await real.stop();
});

function open<Client extends { close(): Promise<void> }>(client: Client): Client {
  onTestFinished(() => client.close());
  return client;
}

const redis = (line: string) => real.call(...line.split(' '));
const add = (name: string, opts: JobsOptions = {}) => queue.add(name, {}, { jobId: name, ...opts });
const take = (): Promise<Job | undefined> => worker.getNextJob('token', { block: false });
const complete = async () => (await take()).moveToCompleted('done', 'token', false);
const fail = async () => (await take()).moveToFailed(new Error('refused'), 'token', false);
const names = (prefix: string, count: number): string[] => Array.from({ length: count }, (_, n) => `${prefix}-${n}`);
const each = (ids: readonly string[], change: string) => Object.fromEntries(ids.map((id) => [id, change]));

async function addFlow(parent: string, child: string, queueName: string): Promise<void> {
  const flows = new FlowProducer(options);
  const children = [{ name: child, queueName, opts: { jobId: child } }];
  await flows.add({ name: parent, queueName: 'mail', opts: { jobId: parent }, children });
  await flows.close();
}

async function runJobs(ids: readonly string[], finish: () => Promise<unknown>, opts?: JobsOptions): Promise<void> {
  for (const id of ids) await add(id, opts).then(finish);
}

async function diagnose(age = 0): Promise<readonly Diagnosis[]> {
  const snapshot = await takeSnapshot(real, 'mail', 'bull');
  return diagnoseSnapshot({ ...snapshot, now: snapshot.now + age });
}

async function recoverStalledJobs(): Promise<void> {
  const checker = new Worker('mail', null, { ...options, stalledInterval: 20 });
  await checker.startStalledCheckTimer();
  await expect.poll(() => queue.getActiveCount(), POLLING).toBe(0);
  await checker.close();
}

const FAILED = names('failed', 10);
const OLD = names('old', 5);

const retry = (rule: Remedy['rule'], cause: Remedy['cause']): Remedy => ({
  name: 'chosen jobs are retried',
  rule,
  isLinked: true,
  cause,
  steps: {
    'job.retry': async (call) => Promise.all(FAILED.map(async (id) => call({ job: await queue.getJob(id) }))),
  },
  changes: each(FAILED, 'failed → wait'),
  runs: FAILED,
  leavesNote: true,
});

const reschedule = (id: string, cause: Remedy['cause']): Remedy => ({
  name: 'the job is rescheduled',
  rule: [id, id],
  isLinked: true,
  cause,
  steps: { 'job.changeDelay': async (call) => call({ job: await queue.getJob('wrong') }, HOUR) },
  changes: { wrong: 'edited' },
});

const liftLimit = (rule: Remedy['rule'], cause: Remedy['cause'], step: string, ...args: number[]): Remedy => ({
  name: `${step}() lifts the limit`,
  rule,
  cause,
  steps: { [step]: (call) => call({}, ...args) },
  changes: { meta: 'edited' },
});

const reachConcurrency = () => queue.setGlobalConcurrency(1).then(() => runJobs(['busy'], take));
const reachRateLimit = () => queue.setGlobalRateLimit(1, HOUR).then(() => runJobs(['first'], complete));

/** Writes the events of two jobs, the second of which waited 20 seconds, so that the test doesn’t have to. */
async function recordWait(firstRunTime: number): Promise<void> {
  const start = Date.now() - 21_000;
  await redis('DEL bull:mail:events');
  for (const [at, event, id] of [
    [0, 'waiting', 'a'],
    [0, 'waiting', 'b'],
    [0, 'active', 'a'],
    [firstRunTime, 'completed', 'a'],
    [20_000, 'active', 'b'],
    [20_000, 'completed', 'b'],
  ])
    await redis(`XADD bull:mail:events ${start + at}-* event ${event} jobId ${id}`);
}

const waitedForSlot = () => queue.setGlobalConcurrency(1).then(() => recordWait(20_000));
const waitedForWindow = () => queue.setGlobalRateLimit(1, 20_000).then(() => recordWait(10));
const nextRun = async (id: string) => `repeat:${id}:${await redis(`ZSCORE bull:mail:repeat ${id}`)}`;

function recreate(id: string, schedule: object): Remedy['steps'] {
  let pendingRun: string;
  return {
    'queue.removeJobScheduler': async (call) => {
      pendingRun = await nextRun(id);
      return call({ id });
    },
    'queue.remove': (call) => call({}, pendingRun),
    'queue.upsertJobScheduler': (call) => call({}, id, schedule),
  };
}

const REMEDIES: readonly Remedy[] = [
  {
    name: 'the queue is resumed',
    rule: ['paused', 'paused'],
    cause: () => queue.pause(),
    steps: { 'queue.resume': (call) => call() },
    changes: { meta: 'edited' },
  },
  {
    name: 'both lists are kept when BullMQ 5 and 6 have added jobs',
    rule: ['paused', 'paused'],
    cause: () => queue.pause().then(() => open(new Queue5('mail', options)).add('old', {}, { jobId: 'old' })),
    steps: {
      'queue.resume': async (call) => {
        const [{ fix }] = await diagnose();
        return call({ queue: fix.includes('from BullMQ 6') ? queue : open(new Queue5('mail', options)) });
      },
    },
    changes: { meta: 'edited', old: 'paused → wait' },
    runs: ['old'],
  },
  {
    name: 'jobs left in the paused list are merged',
    rule: ['leftInPaused', 'left-in-paused'],
    cause: () => add('old').then(() => redis('RENAME bull:mail:wait bull:mail:paused')),
    steps: { 'queue.resume': (call) => call() },
    changes: { old: 'paused → wait' },
    runs: ['old'],
  },
  liftLimit(['concurrencyReached', 'concurrency'], reachConcurrency, 'queue.setGlobalConcurrency', 5),
  liftLimit(['concurrencyReached', 'concurrency'], reachConcurrency, 'queue.removeGlobalConcurrency'),
  liftLimit(['rateLimitReached', 'rate-limit'], reachRateLimit, 'queue.setGlobalRateLimit', 100, HOUR),
  liftLimit(['rateLimitReached', 'rate-limit'], reachRateLimit, 'queue.removeGlobalRateLimit'),
  ...[
    liftLimit(['withConcurrency', 'started-late'], waitedForSlot, 'queue.setGlobalConcurrency', 5),
    liftLimit(['withConcurrency', 'started-late'], waitedForSlot, 'queue.removeGlobalConcurrency'),
    liftLimit(['explainGlobalLimit', 'started-late'], waitedForWindow, 'queue.setGlobalRateLimit', 100, 20_000),
    liftLimit(['explainGlobalLimit', 'started-late'], waitedForWindow, 'queue.removeGlobalRateLimit'),
  ].map((remedy) => ({ ...remedy, leavesNote: true })),
  {
    ...liftLimit(['rateLimitReached', 'rate-limit'], () => queue.rateLimit(Date.now()), 'queue.removeRateLimitKey'),
    changes: { limiter: 'stored → gone' },
  },

  ...(
    [
      ['wait', {}],
      ['prioritized', { priority: 3 }],
      ['delayed', { delay: HOUR }],
      ['wait', { deduplication: { id: 'lost' } }],
    ] as const
  ).map(([state, opts]): Remedy => ({
    name: `a job with ${JSON.stringify(opts)} is added again, and runs once`,
    rule: ['missingHash', 'no-hash'],
    isLinked: true,
    cause: () => add('lost', opts).then(() => redis('DEL bull:mail:lost')),
    steps: { 'queue.remove': (call) => call({ id: 'lost' }), 'add again': () => add('lost') },
    changes: { lost: state === 'wait' ? 'edited' : `${state} → wait` },
    runs: ['lost'],
  })),
  retry(['failing', 'failing'], () => runJobs(FAILED, fail)),
  retry(['earlierFailures', 'earlier-failures'], async () => {
    await runJobs(FAILED, fail);
    await runJobs(names('fine', 25), complete);
  }),
  {
    name: 'the parent goes on without its failed child',
    rule: ['waitingChildren', 'waiting-children'],
    isLinked: true,
    cause: () => addFlow('ship', 'charge', 'mail').then(fail),
    steps: { 'child.removeChildDependency': async (call) => call({ child: await queue.getJob('charge') }) },
    changes: { charge: 'edited', ship: 'waiting-children → wait', 'ship:dependencies': 'stored → gone' },
    runs: ['ship'],
  },
  {
    name: 'an old job is made more urgent',
    rule: ['starved', 'starved'],
    isLinked: true,
    cause: async () => {
      await add('export', { priority: 10, timestamp: Date.now() - HOUR });
      await runJobs(names('receipt', 5), complete, { priority: 1 });
      await runJobs(['busy'], take);
    },
    steps: { 'job.changePriority': async (call) => call({ job: await queue.getJob('export') }) },
    changes: { export: 'prioritized → wait' },
    runs: ['export'],
  },
  {
    name: 'a worker requeues the stalled job',
    rule: ['stalled', 'no-lock'],
    cause: () => runJobs(['crashed'], take).then(() => redis('DEL bull:mail:crashed:lock')),
    steps: { requeue: recoverStalledJobs },
    changes: { crashed: 'active → wait' },
    runs: ['crashed'],
  },
  {
    name: 'the job of a killed worker runs again',
    rule: ['longRunning', 'long-running'],
    cause: () => runJobs(['hung'], take),
    age: 10 * MINUTE,
    // All that Redis sees of a killed worker is that its lock expires.
    steps: { kill: () => redis('PEXPIRE bull:mail:hung:lock 1').then(recoverStalledJobs) },
    changes: { hung: 'active → wait', 'hung:lock': 'stored → gone' },
    runs: ['hung'],
  },

  reschedule('timestamp-as-delay', () => add('wrong', { delay: Date.now() + MINUTE })),
  reschedule('seconds-as-delay', () => add('wrong', { delay: (Math.floor(Date.now() / 1000) | 1) + 60 })),
  reschedule('far-ahead', () => add('wrong', { delay: 1000 * DAY })),
  reschedule('no-date', () => add('wrong', { delay: 1e14 })),
  reschedule('never-due', () => add('wrong', { delay: HOUR }).then(() => redis('ZADD bull:mail:delayed inf wrong'))),

  ...[YEARLY, { every: DAY, startDate: YEARLY.startDate }].map((schedule): Remedy => ({
    name: `a lost job of a scheduler with \`${Object.keys(schedule)[0]}\` is replaced by one next run`,
    rule: ['deadScheduler', 'no-next-run'],
    isLinked: true,
    cause: async () => redis(`DEL bull:mail:${(await queue.upsertJobScheduler('digest', schedule)).id}`),
    steps: recreate('digest', schedule),
    changes: { [`repeat:digest:${'every' in schedule ? 'START' : 'TIME'}`]: 'edited' },
  })),
  {
    name: 'a scheduler whose job left a hash behind gets one next run',
    rule: ['deadScheduler', 'no-next-run'],
    isLinked: true,
    cause: async () => redis(`ZREM bull:mail:delayed ${await nextRun('yearly')}`),
    steps: recreate('yearly', YEARLY),
    changes: { 'repeat:yearly:TIME': 'stored → delayed' },
  },
  {
    name: 'a repeatable job of BullMQ 4 gets one next run',
    rule: ['deadScheduler', 'no-next-run'],
    isLinked: true,
    cause: async () => (await addRepeatable('0 0 1 2 *')).remove(),
    steps: { 'add again': () => addRepeatable('0 0 1 2 *') },
    changes: { 'repeat:HASH:TIME': 'new → delayed' },
  },
  {
    name: 'the unwanted schedule and its next run are removed',
    rule: ['severalSchedules', 'several-schedules'],
    isLinked: true,
    cause: () => addRepeatable('0 0 1 2 *').then(() => addRepeatable('0 0 1 3 *')),
    steps: {
      'queue.removeRepeatableByKey': (call) =>
        call({ queue: open(new Queue4('mail', options)), key: 'digest::::0 0 1 2 *' }),
    },
    changes: { 'repeat:digest::::0 0 1 2 *': 'repeat → gone', 'repeat:HASH:TIME': 'delayed → gone' },
  },
  {
    name: 'a copy of a scheduler and its next run are removed',
    rule: ['copiedSchedulers', 'copied-schedulers'],
    isLinked: true,
    cause: () =>
      Promise.all([0, 1].map((n) => queue.upsertJobScheduler(`report-${YEARLY.startDate - 3 * DAY + n}`, YEARLY))),
    steps: { 'queue.removeJobScheduler': (call) => call({ key: `report-${YEARLY.startDate - 3 * DAY}` }) },
    changes: { 'repeat:report-TIME': 'repeat → gone', 'repeat:report-TIME:TIME': 'delayed → gone' },
  },

  {
    name: 'cleaning frees memory, but keeps recent jobs and their deduplication keys',
    rule: ['memoryFull', 'out-of-memory'],
    cause: async () => {
      await runJobs(OLD, complete);
      for (const id of OLD) {
        await real.call('HSET', `bull:mail:${id}`, 'data', 'x'.repeat(2_000_000));
        await redis(`ZADD bull:mail:completed ${Date.now() - 2 * DAY} ${id}`);
      }
    },
    steps: {
      'add again': async () => {
        await expect(add('refused')).rejects.toThrow('OOM');
        await expect.poll(() => queue.clean(DAY, 1000, 'completed'), POLLING).toEqual([]);
        await add('refused');
        await add('repeat-of-sent', { deduplication: { id: 'sent' } });
      },
    },
    changes: { ...each(OLD, 'completed → gone'), refused: 'new → wait' },
    runs: ['refused'],
    leavesNote: true,
  },
];

const addRepeatable = (pattern: string) => open(new Queue4('mail', options)).add('digest', {}, { repeat: { pattern } });

/** Names keys without their queue, and without the parts that depend on the clock. */
const shorten = (key: string): string =>
  key
    .replace('mail:', '')
    .replace(String(YEARLY.startDate), 'START')
    .replace(/[\da-f]{32}/, 'HASH')
    .replaceAll(/\d{13}/g, 'TIME');

test.each(REMEDIES)('$rule.1: $name', async ({ rule: [, id], ...remedy }) => {
  const { cause, steps, isLinked, changes, runs = [], age, leavesNote } = remedy;
  await cause();
  await add('waiting');
  await add('urgent', { priority: 1 });
  if (id === 'out-of-memory') await redis('CONFIG SET maxmemory 10mb');
  const finding = (await diagnose(age)).find((found) => found.id === id);
  const fix = isLinked ? readLinkedAdvice(finding.lesson) : finding.fix;
  expect(findSteps(fix)).toEqual(expect.arrayContaining(Object.keys(steps)));

  const before = await takeInventory(real);
  for (const [step, follow] of Object.entries(steps))
    await follow((scope, ...args) => evaluateCall(fix, step, { queue, ...scope }, args));
  const changed = Object.entries(compareInventories(before, await takeInventory(real)));
  expect(changed.map(([key, change]) => [shorten(key), change]).toSorted()).toEqual(Object.entries(changes).toSorted());

  const ran: string[] = [];
  for (let job = await take(); job; job = await take()) {
    ran.push(job.name);
    await job.moveToCompleted('done', 'token', false);
  }
  expect(ran.toSorted()).toEqual(['urgent', 'waiting', ...runs].toSorted());

  const after = await diagnose();
  expect(after.filter((found) => found.id === id && (!leavesNote || isAlarm(found)))).toEqual([]);
  expect(after.filter(({ severity }) => severity === 'problem')).toEqual([]);
  expect(after.flatMap((found) => findSteps(found.fix ?? '').filter((step) => step === 'add again'))).toEqual([]);
});

/** Remedies that change the server’s settings, and so must leave every key as it is. */
const SETTINGS = [
  { id: 'recent-start', step: 'CONFIG SET appendonly', isLinked: true },
  { id: 'eviction-policy', step: 'CONFIG SET maxmemory-policy', cause: 'CONFIG SET maxmemory-policy allkeys-lru' },
];

test.each(SETTINGS)('$id: $step changes no job', async ({ id, step, isLinked, cause = 'PING' }) => {
  await redis(cause);
  const finding = (await diagnose()).find((found) => found.id === id);
  const fix = isLinked ? readLinkedAdvice(finding.lesson) : finding.fix;
  const before = await takeInventory(real);
  await redis(new RegExp(`\`(${step} \\w+)\``).exec(fix)[1]);
  await vi.waitUntil(
    async () => String(await redis('INFO persistence')).includes('aof_rewrite_in_progress:0'),
    POLLING,
  );
  expect(compareInventories(before, await takeInventory(real))).toEqual({});
  expect((await diagnose()).map((found) => found.id)).not.toContain(id);
});

test('every step that changes data is followed by a test in this file', () => {
  const followed = REMEDIES.filter(({ isLinked }) => !isLinked).flatMap(({ rule: [owner], steps }) =>
    Object.keys(steps).map((step) => `${owner}: ${step}`),
  );
  expect(listAdvisedSteps()).toEqual([...new Set(followed)].toSorted());
});
