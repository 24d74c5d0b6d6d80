import type { RunResult } from '../runtime/run-result.ts';
import type { RunSpec } from '../runtime/run-spec.ts';

/** Something worth knowing about a run that the program itself may not print. */
export interface Note {
  /** A warning is almost certainly a mistake. Anything that a correct program can cause is only information. */
  readonly level: 'warning' | 'info';
  readonly kind:
    'option' | 'wrong-queue' | 'no-worker' | 'no-jobs' | 'duplicate' | 'failure' | 'due' | 'exit' | 'limit';
  /** Backticks mark code. */
  readonly text: string;
  /** An error message, shown exactly as it is. */
  readonly quote?: string;
  /** A short form of the note for the status line. */
  readonly status?: string | undefined;
  readonly place?: Place | undefined;
  readonly lesson?: Lesson | undefined;
  /** Longer runs to offer, with their durations in ms. */
  readonly reruns?: readonly { readonly label: string; readonly duration: number }[];
}

export interface Place {
  readonly process: string;
  readonly line: number;
}

export interface FinishedRun {
  readonly spec: RunSpec;
  readonly result: RunResult;
}

export interface Lesson {
  readonly title: string;
  readonly path: string;
}

export const LESSONS = {
  lifecycle: { title: 'The job lifecycle', path: '/basics/#the-job-lifecycle-six-states' },
  prefixes: { title: 'Key prefixes', path: '/basics/#bullmq-echomq-and-key-prefixes' },
  noWorker: { title: 'Delayed jobs are stuck and never run', path: '/field-notes/#nobody-fires' },
  sameId: { title: 'A job with the same jobId is not added', path: '/field-notes/#same-jobid' },
  delay: { title: 'The score is the fire-time', path: '/r4-01/score-is-the-fire-time/' },
  schedule: { title: 'Cron or interval', path: '/r4-02/cron-or-interval/' },
  retry: { title: 'Backoff and retry', path: '/r4-04/' },
  stalled: { title: 'Stalled jobs', path: '/production/stalled-jobs/#job-stalled-more-than-allowable-limit' },
} as const satisfies Record<string, Lesson>;
