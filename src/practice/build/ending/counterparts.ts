interface Counterpart {
  readonly yours: string;
  /** Files in BullMQ's `commands` folder, without `.lua`. */
  readonly scripts: readonly string[];
  /** What `EchoMQ.Scripts` calls those scripts. */
  readonly echomq: readonly string[];
  readonly note: string;
}

/** The scripts that do each function's work in BullMQ and EchoMQ. */
export const COUNTERPARTS: readonly Counterpart[] = [
  {
    yours: 'add()',
    scripts: ['addDelayedJob-6', 'addPrioritizedJob-9'],
    echomq: ['add_delayed_job', 'add_prioritized_job'],
    note: 'One script writes to `delayed`. The other takes a number from the `pc` counter and writes to `prioritized`.',
  },
  {
    yours: 'take()',
    scripts: ['moveToActive-11'],
    echomq: ['move_to_active'],
    note: 'It promotes up to 1,000 due jobs, takes the next job and locks it for 30 seconds by default.',
  },
  {
    yours: 'nextDue()',
    scripts: ['moveToActive-11'],
    echomq: ['move_to_active'],
    note: 'When there is no job to take, the same script returns the next due time, which saves a round trip.',
  },
  {
    yours: 'finish()',
    scripts: ['moveToFinished-14'],
    echomq: ['move_to_finished'],
    note: 'It checks that the worker still holds the lock, records the result and can take the next job.',
  },
  {
    yours: 'Expired leases',
    scripts: ['moveStalledJobsToWait-9'],
    echomq: ['move_stalled_jobs_to_wait'],
    note: 'BullMQ’s periodic check requeues the active jobs whose lock has expired, but in [EchoMQ 1.3.0](/measured-on/#echomq), they [aren’t recovered](/production/at-least-once/#bullmqs-lease-is-a-lock).',
  },
];
