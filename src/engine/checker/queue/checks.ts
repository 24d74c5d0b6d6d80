/** What each step of "Build a queue" demands. The page's tasks must state everything that is tested here. */
import { DAY, HOUR } from '#lib/time.ts';
import { byDueTime, byPriority, LEASE, TOLERANCE } from './ledger.ts';
import { PRODUCER, WORKER_A, WORKER_B, type JobOptions, type QueueDriver, type RaceOptions } from './queue-driver.ts';

/** Runs on an empty queue. It may contain one race, and is then repeated for every order. */
export type Scenario = (queue: QueueDriver) => Promise<void>;

export interface Check {
  readonly title: string;
  /** By description, smallest first, so that a failure is as short as possible. */
  readonly scenarios: Readonly<Record<string, Scenario>>;
}

export interface StepChecks {
  /** The functions that the step introduces. */
  readonly exports: readonly string[];
  readonly checks: readonly Check[];
}

type Jobs = readonly (readonly [id: string, options?: JobOptions])[];

const BOTH = [WORKER_A, WORKER_B];

/* oxlint-disable no-await-in-loop -- jobs are added one after another */

async function addAll(queue: QueueDriver, jobs: Jobs): Promise<void> {
  for (const [id, options] of jobs) await queue.add(id, options);
}

/** Adds jobs, lets `ms` pass and takes all that are due. */
const drainsInOrder =
  (jobs: Jobs, ms: number): Scenario =>
  async (queue) => {
    queue.ledger.rules = [byDueTime, byPriority];
    await addAll(queue, jobs);
    await queue.wait(ms);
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

const runLater: Check[] = [
  {
    title: 'Jobs run on time, and never early',
    scenarios: {
      'a job due in 1.5 s, whose producer exits': arrivesOnTime(1500),
      'an empty queue': (queue) => queue.drain(),
      'a job due in 40 ms': arrivesOnTime(40),
      'a job due in 30 days': arrivesOnTime(30 * DAY),
      async 'one job that is due and one that is not'(queue) {
        await addAll(queue, [
          ['later', { delay: 20_000 }],
          ['soon', { delay: 1000 }],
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
      'two overdue jobs': drainsInOrder(
        [
          ['late', { delay: 2400 }],
          ['soon', { delay: 1700 }],
        ],
        3000,
      ),
      'three jobs due 1 ms apart': drainsInOrder(
        [
          ['mid', { delay: 1002 }],
          ['alpha', { delay: 1003 }],
          ['zeta', { delay: 1001 }],
        ],
        2000,
      ),
      async 'jobs that are added and become due between takes'(queue) {
        queue.ledger.rules = [byDueTime];
        await addAll(queue, [
          ['second', { delay: 1200 }],
          ['first', { delay: 1000 }],
        ]);
        await queue.wait(1300);
        await queue.add('last', { delay: 100 });
        await queue.expectJob();
        await queue.wait(200);
        await queue.drain();
      },
      '15 jobs in shuffled order': drainsInOrder(
        Array.from({ length: 15 }, (_, i) => [`job${i}`, { delay: 200 + ((i * 7 + 3) % 15) * 900 }]),
        15_000,
      ),
    },
  },
];

const races =
  (jobs: Jobs, options?: RaceOptions): Scenario =>
  async (queue) => {
    await addAll(queue, jobs);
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
        ['late', { delay: 9000 }],
        ['soon', { delay: 5123 }],
        ['later', { delay: 10_500 }],
      ]),
      async 'a job due in 30 days'(queue) {
        await queue.add('renewal', { delay: 30 * DAY });
        await queue.checkNextDue();
      },
    },
  },
];

const skipsUrgentJobs =
  (count: number): Scenario =>
  async (queue) => {
    await addAll(
      queue,
      Array.from({ length: count }, (_, i) => [`alert${i + 1}`, { delay: 20_000, priority: 1 }]),
    );
    await drainsInOrder(
      [
        ['report', { delay: 1000, priority: 5 }],
        ['backup', { priority: 100 }],
      ],
      2000,
    )(queue);
    await queue.wait(18_500);
    await queue.drain();
  };

const priority: Check[] = [
  {
    title: 'The lowest number runs first',
    scenarios: {
      'two jobs with no delay': drainsInOrder(
        [
          ['backup', { priority: 10 }],
          ['reset', { priority: 2 }],
        ],
        100,
      ),
      'an urgent job that became due later': drainsInOrder(
        [
          ['backup', { delay: 500, priority: 10 }],
          ['reset', { delay: 1500, priority: 2 }],
        ],
        2000,
      ),
      'due times 30 days apart': async (queue) => {
        await addAll(queue, [
          ['backup', { delay: 1000, priority: 2 }],
          ['reset', { delay: 30 * DAY, priority: 1 }],
        ]);
        queue.trial.stop(PRODUCER, 'exits');
        await drainsInOrder([], 30 * DAY + 1000)(queue);
      },
      'five jobs, delayed or not, with priorities from 1 to 100': drainsInOrder(
        [
          ['archive', { priority: 100 }],
          ['backup', { delay: 300, priority: 99 }],
          ['digest', { delay: 600, priority: 10 }],
          ['invoice', { priority: 9 }],
          ['reset', { delay: 900 }],
        ],
        1000,
      ),
      async 'urgent jobs that arrive between takes'(queue) {
        queue.ledger.rules = [byPriority];
        await addAll(queue, [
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
      'three delayed jobs at priority 100': drainsInOrder(
        [
          ['mid', { delay: 1002, priority: 100 }],
          ['alpha', { delay: 1003, priority: 100 }],
          ['zeta', { delay: 1001, priority: 100 }],
        ],
        2000,
      ),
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
];

const keepsArrivalOrder =
  (ids: readonly string[], options?: JobOptions, producers = [PRODUCER]): Scenario =>
  async (queue) => {
    queue.ledger.rules = [queue.ledger.byArrival];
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
        'Producer 1',
        'Producer 1',
        'Producer 2',
      ]),
      '12 jobs at priority 100': keepsArrivalOrder(
        Array.from({ length: 12 }, (_, i) => `job${12 - i}`),
        { priority: 100 },
      ),
      async 'jobs that are added between takes, seconds apart'(queue) {
        queue.ledger.rules = [queue.ledger.byArrival];
        await addAll(queue, [['zeta'], ['omega'], ['mid']]);
        await queue.expectJob();
        await queue.expectJob();
        await queue.add('beta');
        await queue.wait(10_000);
        await queue.add('alpha');
        await queue.drain();
      },
    },
  },
  {
    title: 'Priorities hold after 2,000 adds',
    scenarios: {
      async '2,000 urgent jobs that pass one routine job'(queue) {
        queue.ledger.rules = [byPriority, queue.ledger.byArrival];
        await addAll(queue, [
          ['routine', { priority: 2 }],
          ['urgent0', { priority: 1 }],
        ]);
        queue.trial.isHurried = true;
        // The backlog stays at three jobs, because step 4 only promises the order among a handful.
        for (let count = 1; count <= 2000; count += 1) {
          await queue.add(`urgent${count}`, { priority: 1 });
          await queue.wait(1);
          await queue.expectJob();
        }
        await queue.drain();
      },
    },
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
    await addAll(queue, jobs);
    await queue.wait(2000);
    await prepare?.(queue);
    await queue.race(workers, options);
    for (const { taken } of queue.ledger.unfinished) if (taken) queue.trial.stop(taken.by, 'crashes');
    await queue.expectRecovery(WORKER_B);
    await queue.expectNoReturn(WORKER_B);
  };

async function expireLease(queue: QueueDriver): Promise<void> {
  await takeAndCrash(queue);
  await queue.wait(LEASE + TOLERANCE + 2);
  queue.ledger.expireLeases();
}

const crashes: Check[] = [
  {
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
      async 'a crash while another job is waiting'(queue) {
        await addAll(queue, [['invoice'], ['reminder', { delay: HOUR }]]);
        await takeAndCrash(queue);
        await queue.expectRecovery(WORKER_B);
      },
      async 'two jobs taken 10 s apart'(queue) {
        await addAll(queue, [['invoice'], ['receipt']]);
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
    },
  },
  {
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
      },
      async 'three jobs taken and one finished'(queue) {
        await addAll(queue, [['invoice'], ['receipt'], ['reminder']]);
        await queue.expectJob([WORKER_A], { keeps: true });
        const job = await queue.expectJob([WORKER_A], { keeps: true });
        await queue.expectJob([WORKER_A], { keeps: true });
        await queue.finish(job);
        queue.trial.stop(WORKER_A, 'crashes');
        await queue.expectRecovery(WORKER_B);
        await queue.expectNoReturn(WORKER_B);
      },
    },
  },
  {
    title: 'A crash inside `take()` loses nothing',
    scenarios: {
      'one job with no delay': recovers([['invoice']], [WORKER_A], { mayCrash: true }),
      'one delayed job': recovers([INVOICE], [WORKER_A], { mayCrash: true }),
      'two delayed jobs': recovers([INVOICE, RECEIPT], [WORKER_A], { mayCrash: true }),
      'a job whose lease has run out': recovers([['invoice']], [WORKER_A], { mayCrash: true }, expireLease),
    },
  },
  {
    title: 'Leases hold with two workers',
    scenarios: {
      'a race for a job whose lease has run out': recovers([['invoice']], BOTH, { isStaggered: true }, expireLease),
      'a race whose winner finishes the job': recovers([INVOICE], BOTH, {}),
      'a race whose winner crashes': recovers([INVOICE], BOTH, { keeps: true }),
      'a crash in the middle of a race': recovers([INVOICE], BOTH, { mayCrash: true }),
    },
  },
];

export const STEP_CHECKS: readonly StepChecks[] = [
  { exports: ['add', 'take'], checks: runLater },
  { exports: [], checks: twoWorkers },
  { exports: ['nextDue'], checks: sleep },
  { exports: [], checks: priority },
  { exports: [], checks: fifo },
  { exports: ['finish'], checks: crashes },
];
