/** What each step of "Build a queue" demands. `rules.ts` must state everything that is tested here. */
import { DAY, HOUR } from '#lib/time.ts';
import { Failure } from '../failure.ts';
import { acrossIdleGap, crashRepeatedly } from './endurance.ts';
import { byArrival, byDueTime, byPriority, LEASE, TOLERANCE, type JobOptions } from './ledger.ts';
import { PRODUCER, SECOND_PRODUCER, WORKER_A, WORKER_B } from './queue-driver.ts';
import type { NewJob, QueueDriver, RaceOptions, Scenario } from './queue-driver.ts';
import type { CheckResult, Replay } from './report.ts';
import { CRASHES, IDLE_DAYS } from './rules.ts';
import type { StepName } from './steps.ts';
import { burst, manyArrivals, mixedJobs } from './workloads.ts';

export interface Check {
  /** Set in a step that comes in parts. A check must not depend on a later part. */
  readonly part?: CheckResult['part'];
  readonly title: string;
  /** By description, smallest first, so that a failure is as short as possible. */
  readonly scenarios: Readonly<Record<string, Scenario>>;
}

export interface StepChecks {
  /** The functions that the step introduces. */
  readonly exports: readonly string[];
  readonly checks: readonly Check[];
}

type Jobs = readonly NewJob[];

const BOTH = [WORKER_A, WORKER_B];
const YEAR = 365 * DAY;

/* oxlint-disable no-await-in-loop -- jobs are added one after another */

/** Adds jobs, and takes them once all are due. */
const drainsInOrder =
  (...jobs: Jobs): Scenario =>
  async (queue) => {
    queue.ledger.rules = [byDueTime, byPriority];
    await queue.addAll(jobs);
    await queue.waitUntilAllDue();
    await queue.drain();
  };

const arrivesOnTime =
  (delay: number): Scenario =>
  async (queue) => {
    const { dueFrom, dueBy } = await queue.add('reminder', { delay });
    queue.trial.stop(PRODUCER, 'exits');
    if (delay < LEASE / 2) await queue.take();
    await queue.trial.waitUntil(dueFrom - 1);
    await queue.take();
    await queue.trial.waitUntil(dueBy);
    await queue.drain();
  };

const dueOneMsApart = (options?: JobOptions): Scenario =>
  drainsInOrder(
    ['mid', { delay: 1002, ...options }],
    ['alpha', { delay: 1003, ...options }],
    ['zeta', { delay: 1001, ...options }],
  );

const runLater: Check[] = [
  {
    title: 'Jobs run on time, and never early',
    scenarios: {
      'a job due in 1.5 s, whose producer exits': arrivesOnTime(1500),
      'an empty queue': (queue) => queue.drain(),
      'a job due in 40 ms': arrivesOnTime(40),
      'a job due in 30 days': arrivesOnTime(30 * DAY),
      async 'one job that is due and one that is not'(queue) {
        await queue.addAll([
          ['archive', { delay: 20_000 }],
          ['welcome', { delay: 1000 }],
        ]);
        await queue.wait(1500);
        await queue.drain();
        await queue.wait(19_000);
        await queue.drain();
      },
    },
  },
  {
    title: 'The earliest job runs first',
    scenarios: {
      'two overdue jobs': drainsInOrder(['backup', { delay: 2400 }], ['welcome', { delay: 1700 }]),
      'three jobs due 1 ms apart': dueOneMsApart(),
      'a delay of a year, then a short one': drainsInOrder(['renewal', { delay: YEAR }], ['welcome', { delay: 40 }]),
      'a short delay, then one of a year': drainsInOrder(['welcome', { delay: 40 }], ['renewal', { delay: YEAR }]),
      'varied ids and delays, added between takes': mixedJobs({ seed: 1, rules: [byDueTime] }),
      '120 jobs in shuffled order': burst(120),
    },
  },
  {
    title: 'A due job waits until a worker asks',
    scenarios: acrossIdleGap('jobs', {
      rules: [],
      before: [
        ['report', { delay: 500 }],
        ['invoice', { delay: 1000 }],
        ['email', { delay: 0 }],
      ],
      after: [['digest', { delay: 40 }]],
    }),
  },
];

const races =
  (jobs: Jobs, options?: RaceOptions): Scenario =>
  async (queue) => {
    await queue.addAll(jobs);
    await queue.wait(2000);
    await queue.race(BOTH, options);
    await queue.drain(BOTH);
    for (const { dueBy } of queue.ledger.waiting) {
      await queue.trial.waitUntil(dueBy);
      await queue.drain(BOTH);
    }
  };

const INVOICE = ['invoice', { delay: 1000 }] as const;
const RECEIPT = ['receipt', { delay: 1500 }] as const;

const twoWorkers: Check[] = [
  {
    title: 'Each job goes to one worker',
    scenarios: {
      'one delayed job': races([INVOICE]),
      'one job with no delay': races([['invoice']]),
      'one job that is due and one that is not': races([INVOICE, ['reminder', { delay: 20_000 }]]),
      'two delayed jobs': races([INVOICE, RECEIPT]),
      'one delayed job and one with no delay': races([INVOICE, ['receipt']]),
      'two jobs with no delay': races([['invoice'], ['receipt']]),
      'workers that are a millisecond apart': races([INVOICE], { isStaggered: true }),
      'a worker that gets nothing and asks again': races([INVOICE], { asksAgain: true }),
      'a worker that pauses while the other retries': races([INVOICE], { pauses: true }),
    },
  },
];

const reportsDueTimes =
  (jobs: Jobs): Scenario =>
  async (queue) => {
    for (const [id, options] of jobs) {
      await queue.add(id, options);
      await queue.checkNextDue();
    }
    // The earliest job becomes overdue, and then all of them do.
    for (const ms of [6000, 6000]) {
      await queue.wait(ms);
      await queue.checkNextDue();
    }
    await queue.drain();
  };

const sleep: Check[] = [
  {
    title: '`nextDue()` gives the earliest due time',
    scenarios: {
      'an empty queue': (queue) => queue.checkNextDue(),
      'jobs added one by one, before and after they are due': reportsDueTimes([
        ['backup', { delay: 9000 }],
        ['welcome', { delay: 5123 }],
        ['archive', { delay: 10_500 }],
      ]),
      async 'a job due in 30 days'(queue) {
        await queue.add('renewal', { delay: 30 * DAY });
        await queue.checkNextDue();
      },
      async [`a job that is overdue after ${IDLE_DAYS} idle days`](queue) {
        await queue.add('reminder', { delay: 5000 });
        await queue.checkNextDue();
        await queue.idle();
        await queue.checkNextDue();
        await queue.drain();
      },
    },
  },
];

const skipsUrgentJobs =
  (count: number): Scenario =>
  async (queue) => {
    await queue.addAll(Array.from({ length: count }, (_, i) => [`alert${i + 1}`, { delay: 20_000, priority: 1 }]));
    queue.ledger.rules = [byPriority];
    await queue.add('report', { delay: 1000, priority: 5 });
    await queue.add('backup', { priority: 100 });
    await queue.wait(2000);
    queue.ruleUnderTest = 'notDue';
    await queue.drain();
    queue.ruleUnderTest = undefined;
    await queue.wait(18_500);
    await queue.drain();
  };

const priority: Check[] = [
  {
    title: 'The lowest number runs first',
    scenarios: {
      'two jobs with no delay': drainsInOrder(['backup', { priority: 10 }], ['reset', { priority: 2 }]),
      'an urgent job that became due later': drainsInOrder(
        ['backup', { delay: 500, priority: 10 }],
        ['reset', { delay: 1500, priority: 2 }],
      ),
      'due times a year apart': drainsInOrder(
        ['backup', { delay: 1000, priority: 2 }],
        ['reset', { delay: YEAR, priority: 1 }],
      ),
      'five jobs, delayed or not, with priorities from 1 to 100': drainsInOrder(
        ['archive', { priority: 100 }],
        ['backup', { delay: 300, priority: 99 }],
        ['digest', { delay: 600, priority: 10 }],
        ['invoice', { priority: 9 }],
        ['reset', { delay: 900 }],
      ),
      async 'urgent jobs that arrive between takes'(queue) {
        queue.ledger.rules = [byPriority];
        await queue.addAll([
          ['backup', { priority: 5 }],
          ['digest', { delay: 10, priority: 5 }],
          ['invoice', { delay: 1000, priority: 2 }],
        ]);
        await queue.wait(100);
        await queue.expectJob();
        await queue.add('reset');
        await queue.wait(1000);
        await queue.drain();
      },
      'an urgent job that is the last of 50 to become due': burst(50, { isLastUrgent: true }),
      'varied ids, delays and priorities': mixedJobs({ seed: 4, rules: [byDueTime, byPriority] }),
    },
  },
  {
    title: 'A job that isn’t due blocks nothing',
    scenarios: {
      'one urgent job that is not due': skipsUrgentJobs(1),
      '12 urgent jobs that are not due': skipsUrgentJobs(12),
    },
  },
  {
    title: 'The earlier steps hold with priorities',
    scenarios: {
      'three delayed jobs at priority 100': dueOneMsApart({ priority: 100 }),
      '`nextDue()` with an urgent job that is due later': reportsDueTimes([
        ['reset', { delay: 9000, priority: 1 }],
        ['backup', { delay: 5000, priority: 50 }],
      ]),
      'two workers and two priorities': races([
        ['invoice', { delay: 1000, priority: 3 }],
        ['receipt', { priority: 2 }],
      ]),
    },
  },
  {
    title: 'A waiting job keeps its priority',
    scenarios: acrossIdleGap('urgent and routine jobs', {
      rules: [byPriority],
      before: [
        ['backup', { delay: 500, priority: 9 }],
        ['reset', { delay: HOUR, priority: 2 }],
        ['report', { priority: 8 }],
        ['email', { priority: 3 }],
      ],
      after: [['digest', { priority: 5 }]],
    }),
  },
];

const keepsArrivalOrder =
  (ids: readonly string[], options?: JobOptions, producers = [PRODUCER]): Scenario =>
  async (queue) => {
    queue.ledger.rules = [byArrival];
    for (const [index, id] of ids.entries()) await queue.add(id, options, producers[index % producers.length]);
    await queue.wait(100);
    await queue.drain();
  };

const fifo: Check[] = [
  {
    title: 'Ties run in order of arrival',
    scenarios: {
      'three jobs in one millisecond': keepsArrivalOrder(['zeta', 'alpha', 'mid']),
      'two producers': keepsArrivalOrder(['zeta', 'mid', 'alpha', 'omega'], undefined, [
        PRODUCER,
        PRODUCER,
        SECOND_PRODUCER,
      ]),
      '12 jobs at priority 100': keepsArrivalOrder(
        Array.from({ length: 12 }, (_, i) => `job${12 - i}`),
        { priority: 100 },
      ),
      async 'jobs that are added between takes, seconds apart'(queue) {
        queue.ledger.rules = [byArrival];
        await queue.addAll([['zeta'], ['omega'], ['mid']]);
        await queue.expectJob();
        await queue.expectJob();
        await queue.add('beta');
        await queue.wait(10_000);
        await queue.add('alpha');
        await queue.drain();
      },
      'varied ids, delays and priorities': mixedJobs({ seed: 5, rules: [byDueTime, byPriority, byArrival] }),
      ...acrossIdleGap('jobs', {
        rules: [byArrival],
        before: [['zeta'], ['omega'], ['mid']],
        after: [['alpha']],
      }),
      ...acrossIdleGap('delayed jobs', {
        rules: [byDueTime],
        before: [
          ['zeta', { delay: 500 }],
          ['omega', { delay: 1000 }],
        ],
        after: [['alpha', { delay: 40 }]],
      }),
    },
  },
  {
    title: 'Priorities hold after thousands of adds',
    scenarios: { 'urgent jobs that keep passing one routine job': manyArrivals },
  },
];

async function takeAndCrash(queue: QueueDriver): Promise<void> {
  await queue.expectJob([WORKER_A], { keeps: true });
  queue.trial.stop(WORKER_A, 'crashes');
}

/** @param prepare runs once the jobs are due */
const recovers =
  (jobs: Jobs, workers: readonly string[], options: RaceOptions, prepare?: Scenario): Scenario =>
  async (queue) => {
    await queue.addAll(jobs);
    await queue.wait(2000);
    await prepare?.(queue);
    await queue.race(workers, options);
    for (const { taken } of queue.ledger.unfinished) if (taken) queue.trial.stop(taken.by, 'crashes');
    await queue.expectRecovery(WORKER_B);
    await queue.expectNoReturn(WORKER_B);
  };

async function expireLease(queue: QueueDriver): Promise<void> {
  await queue.expectJob([WORKER_A], { keeps: true });
  await queue.crashAndExpire();
}

const URGENT = ['reset', { priority: 1 }] as const;
const PAYMENT = ['payment', { priority: 5 }] as const;
const REFUND = ['refund', { priority: 5 }] as const;
const DELAYED_PAYMENT = ['payment', { delay: 600_000, priority: 5 }] as const;

/** Shows the priority of `payment` by adding jobs on either side of it, and checks it again after a lease has run out. */
async function expectWholeJob(queue: QueueDriver): Promise<void> {
  queue.ledger.rules = [byPriority];
  queue.trial.isHurried = true;
  await queue.add('backup', { priority: 6 });
  await queue.add('alert', { priority: 4 });
  await queue.waitUntilAllDue();
  await queue.drain([WORKER_A], { keeps: true });
  await queue.crashAndExpire();
  await queue.drain();
}

const survivesCrashInAdd =
  (newJob: NewJob): Scenario =>
  async (queue) => {
    const job = await queue.interruptAdd(newJob);
    // A lock that the producer held has as long to expire as a worker's lease.
    await queue.wait(LEASE + TOLERANCE);
    if (job.delay > 0) {
      await queue.checkNextDue(job);
      await queue.take();
      queue.trial.stop(WORKER_A, 'exits');
      await queue.trial.waitUntil(job.dueBy);
    }
    await expectWholeJob(queue);
  };

const survivesRaceWithAdd =
  (waiting: Jobs, ...race: Parameters<QueueDriver['raceAdd']>): Scenario =>
  async (queue) => {
    await queue.addAll(waiting);
    await queue.waitUntilAllDue();
    queue.ledger.rules = [byPriority];
    await queue.raceAdd(...race);
    if (queue.ledger.waiting.length < queue.ledger.unfinished.size) await queue.crashAndExpire();
    await expectWholeJob(queue);
  };

/** @param prepare runs while the worker holds the job */
const survivesCrashInFinish =
  (newJob: NewJob, prepare?: Scenario): Scenario =>
  async (queue) => {
    await queue.add(...newJob);
    await queue.waitUntilAllDue();
    const job = await queue.expectJob([WORKER_A], { keeps: true });
    await prepare?.(queue);
    await queue.interruptFinish(job);
    try {
      await queue.crashAndExpire();
      await expectWholeJob(queue);
      await queue.expectNoReturn(WORKER_A);
    } catch (error) {
      // An error in the reader's code names no job, so the diagram follows the half-finished one.
      throw error instanceof Failure ? new Failure(error.message, { jobs: [job.id], ...error.details }) : error;
    }
  };

const crashes: Check[] = [
  {
    part: 1,
    title: 'An unfinished job returns after 30 s',
    scenarios: {
      async 'a job that waited 20 s, whose worker crashes'(queue) {
        await queue.add(...INVOICE);
        await queue.wait(21_000);
        await takeAndCrash(queue);
        await queue.expectRecovery(WORKER_B);
      },
      async 'a job with no delay, whose second worker crashes too'(queue) {
        await queue.add('invoice', { priority: 5 });
        await takeAndCrash(queue);
        await queue.expectRecovery(WORKER_B, { keeps: true });
        queue.trial.stop(WORKER_B, 'crashes');
        await queue.expectRecovery(WORKER_A);
      },
      async 'a crash while another job is delayed'(queue) {
        await queue.addAll([['invoice'], ['reminder', { delay: HOUR }]]);
        await takeAndCrash(queue);
        await queue.expectRecovery(WORKER_B);
      },
      async 'two jobs taken 10 s apart'(queue) {
        await queue.addAll([['invoice'], ['receipt']]);
        await takeAndCrash(queue);
        const first = queue.trial.now;
        await queue.wait(10_000);
        await takeAndCrash(queue);
        const second = queue.trial.now;
        for (const since of [first, second]) await queue.expectRecovery(WORKER_B, { since });
      },
      async 'no worker for an hour after the crash'(queue) {
        await queue.add('invoice');
        await takeAndCrash(queue);
        await queue.wait(HOUR);
        queue.ledger.expireLeases();
        await queue.expectJob([WORKER_B]);
      },
      async [`a job that crashes ${CRASHES} workers in a row`](queue) {
        const { id } = await queue.add(...PAYMENT);
        await crashRepeatedly(queue, id);
        await expectWholeJob(queue);
      },
      async [`no worker for ${IDLE_DAYS} days after the crash`](queue) {
        await queue.add(...PAYMENT);
        await takeAndCrash(queue);
        await queue.idle();
        await expectWholeJob(queue);
      },
    },
  },
  {
    part: 1,
    title: 'A returned job keeps its priority',
    scenarios: {
      async 'a crash while other jobs wait'(queue) {
        await queue.addAll([PAYMENT, ['digest', { priority: 9 }]]);
        await queue.waitUntilAllDue();
        await expireLease(queue);
        await expectWholeJob(queue);
      },
      async [`a returned job and a leased one that wait for ${IDLE_DAYS} days`](queue) {
        await queue.add(...PAYMENT);
        await expireLease(queue);
        await queue.addAll([URGENT, ['refund', { priority: 2 }]]);
        await takeAndCrash(queue);
        await queue.expectJob([WORKER_B]);
        await queue.idle();
        await expectWholeJob(queue);
      },
    },
  },
  {
    part: 1,
    title: 'A finished job never returns',
    scenarios: {
      async 'a job that is finished after 28 s'(queue) {
        await queue.add(...INVOICE);
        await queue.wait(2000);
        const job = await queue.expectJob([WORKER_A], { keeps: true });
        await queue.trial.waitUntil(job.taken!.from + 28_000);
        await queue.finish(job);
        await queue.expectNoReturn(WORKER_B);
        await queue.wait(HOUR);
        await queue.take(WORKER_B);
        await queue.idle();
        await queue.expectNoReturn(WORKER_B);
      },
      async 'three jobs taken and one finished'(queue) {
        await queue.addAll([['invoice'], ['receipt'], ['reminder']]);
        await queue.expectJob([WORKER_A], { keeps: true });
        const job = await queue.expectJob([WORKER_A], { keeps: true });
        await queue.expectJob([WORKER_A], { keeps: true });
        await queue.finish(job);
        queue.trial.stop(WORKER_A, 'crashes');
        await queue.expectRecovery(WORKER_B);
        await queue.expectNoReturn(WORKER_B);
      },
      'varied jobs, with a backlog and repeated crashes': mixedJobs({ seed: 6, rules: [byPriority], crashes: true }),
    },
  },
  {
    part: 2,
    title: 'A crash inside `take()` loses nothing',
    scenarios: {
      'one job with no delay': recovers([['invoice']], [WORKER_A], { mayCrash: true }),
      'one delayed job': recovers([INVOICE], [WORKER_A], { mayCrash: true }),
      'two delayed jobs': recovers([INVOICE, RECEIPT], [WORKER_A], { mayCrash: true }),
      'a job whose lease has run out': recovers([['invoice']], [WORKER_A], { mayCrash: true }, expireLease),
    },
  },
  {
    part: 2,
    title: 'Leases hold with two workers',
    scenarios: {
      'a race for a job whose lease has run out': recovers([['invoice']], BOTH, { isStaggered: true }, expireLease),
      'a race whose winner finishes the job': recovers([INVOICE], BOTH, {}),
      'a race whose winner crashes': recovers([INVOICE], BOTH, { keeps: true }),
      'a crash in the middle of a race': recovers([INVOICE], BOTH, { mayCrash: true }),
    },
  },
  {
    part: 3,
    title: '`add()` stores the whole job or none of it',
    scenarios: {
      'a crash while adding a delayed job': survivesCrashInAdd(DELAYED_PAYMENT),
      'a crash while adding a job with no delay': survivesCrashInAdd(PAYMENT),
      'a worker that asks during `add()`': survivesRaceWithAdd([], PAYMENT),
      'a worker that asks during `add()`, then crashes': survivesRaceWithAdd([], PAYMENT, undefined, { keeps: true }),
      'a worker that takes an urgent job during `add()`': survivesRaceWithAdd([URGENT], PAYMENT),
      'a worker that takes the last job of that priority': survivesRaceWithAdd([REFUND], PAYMENT),
      'a worker that takes a job while a delayed one is added': survivesRaceWithAdd([INVOICE], DELAYED_PAYMENT),
      'two producers with one priority': survivesRaceWithAdd([], PAYMENT, REFUND),
      'two producers with different priorities': survivesRaceWithAdd([], PAYMENT, ['refund', { priority: 7 }]),
    },
  },
  {
    part: 3,
    title: '`finish()` removes the whole job or none of it',
    scenarios: {
      'a crash while finishing a job': survivesCrashInFinish(PAYMENT),
      'a crash while finishing a job that was delayed': survivesCrashInFinish(DELAYED_PAYMENT),
      'a crash while finishing one of several jobs': survivesCrashInFinish(PAYMENT, async (queue) => {
        await queue.addAll([REFUND, ['digest', { priority: 9 }]]);
        await queue.expectJob([WORKER_A], { keeps: true });
      }),
      async 'a worker that takes a job during `finish()`'(queue) {
        await queue.addAll([REFUND, PAYMENT]);
        await queue.waitUntilAllDue();
        await queue.raceFinish(await queue.expectJob([WORKER_A], { keeps: true }));
        await queue.crashAndExpire();
        await expectWholeJob(queue);
      },
    },
  },
];

export const STEP_CHECKS: Readonly<Record<StepName, StepChecks>> = {
  'run-later': { exports: ['add', 'take'], checks: runLater },
  'two-workers': { exports: [], checks: twoWorkers },
  sleep: { exports: ['nextDue'], checks: sleep },
  priority: { exports: [], checks: priority },
  fifo: { exports: [], checks: fifo },
  crashes: { exports: ['finish'], checks: crashes },
};

/** Finds the scenario in which a run failed. */
export function findScenario({ check, scenario }: Replay): Scenario | undefined {
  const all = Object.values(STEP_CHECKS).flatMap(({ checks }) => checks);
  return all.find(({ title }) => title === check)?.scenarios[scenario];
}
