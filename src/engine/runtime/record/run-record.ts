/** What happened in Redis during a run, as plain data. Times are in virtual ms since its start. */
export interface RunRecord {
  /** In the order they were added. A reused id has one entry per use. */
  readonly jobs: readonly JobRecord[];
  /** When each process first asked each queue for a job. */
  readonly workers: readonly { readonly process: string; readonly queue: string; readonly from: number }[];
  readonly holds: readonly Hold[];
  /** The periods in which a queue had a global concurrency. */
  readonly concurrencyLimits?: readonly ConcurrencyLimit[];
  /** Every change to a `Worker`, in order. These come from the processes rather than from Redis. */
  readonly workerStates?: readonly WorkerState[];
  readonly busyPeriods?: readonly BusyPeriod[];
  /** Adds that were ignored, one entry for each job that they duplicated. */
  readonly duplicates?: readonly Duplicate[];
  /** Every command that changed a key, including those inside scripts. Read them with `decodeWrite`. */
  readonly writes: readonly string[];
  /** When `writes` reached its limit, if it did. */
  readonly writesEndAt?: number | undefined;
  /** When the number of spans reached its limit, if it did. */
  readonly jobsEndAt?: number | undefined;
}

export interface JobRecord {
  /** With its prefix, such as `bull:mail`. */
  readonly queue: string;
  readonly id: string;
  readonly name: string;
  /** As JSON, cut off after 1,000 characters. */
  readonly data: string;
  /** In order, and never empty. Each `active` span is one run, which may or may not use an attempt. */
  readonly spans: readonly Span[];
  readonly removedAt?: number;
  /** The id of the job that removed this one as it finished, through `removeOnComplete` or `removeOnFail`. */
  readonly removedBy?: string;
  /** In a flow, the job that waits for this one. */
  readonly parent?: { readonly queue: string; readonly id: string };
  /** What its failure does to its parent. Missing if the parent keeps waiting. */
  readonly onFailure?: 'fail-parent' | 'continue-parent' | 'ignore';
  /** Its `attempts` option, if it has one. */
  readonly maxAttempts?: number;
  readonly hasBackoff?: boolean;
  /** The delay that it was added with, in ms. Its first span is shorter by the time that the job took to reach Redis. */
  readonly delay?: number;
  /** Indices into the record's `writes`. */
  readonly writes: readonly number[];
}

/** `waiting` covers both the wait list and the prioritized set. */
export type JobState = 'delayed' | 'waiting' | 'waiting-children' | 'active' | 'completed' | 'failed';

export interface Span {
  readonly state: JobState;
  readonly from: number;
  /** Missing if the job was still in this state when the run ended. */
  readonly to?: number;
  /** Increases with every span of the run, so it orders those that start in the same millisecond. */
  readonly order: number;
  /** The process that put the job in this state. For `active`, that is the one that held it. */
  readonly process: string;
  /** For `delayed`. */
  readonly dueAt?: number;
  /** For `waiting` in the prioritized set. */
  readonly priority?: number;
  /** How an `active` span ended. Missing if it did not, or if the worker handed the job back. */
  readonly outcome?: 'completed' | 'failed' | 'stalled';
  /** The message of a failed attempt. */
  readonly error?: string;
  /** BullMQ's `attemptsMade` after an `active` span. Missing if the span used no attempt. */
  readonly attempt?: number;
  /** A failure that rules out a retry. A `deferred` one was decided earlier, so the handler did not run. */
  readonly failure?: 'unrecoverable' | 'deferred';
}

export interface Duplicate {
  readonly queue: string;
  /** The job that already existed. */
  readonly id: string;
  readonly reason: 'job-id' | 'deduplication';
  readonly count: number;
}

/** A period in which a queue handed out no jobs. */
export interface Hold {
  readonly queue: string;
  readonly kind: 'paused' | 'rate-limited';
  readonly from: number;
  readonly to?: number;
  /** For a rate limit that was set with `rateLimit()`. */
  readonly isManual?: boolean;
}

export interface ConcurrencyLimit {
  readonly queue: string;
  readonly limit: number;
  readonly from: number;
  readonly to?: number;
}

/** A period in which a process's own code blocked its event loop. */
export interface BusyPeriod {
  readonly process: string;
  readonly from: number;
  readonly to: number;
}

/** It lasts until the same worker's next state, or until its process ends. */
export interface WorkerState {
  /** With its prefix, but without its database. */
  readonly queue: string;
  readonly process: string;
  /** Tells the workers of a run apart. */
  readonly worker: number;
  readonly from: number;
  /** An `asleep` worker has a free slot and is blocked on the marker key. */
  readonly state: 'not-started' | 'running' | 'asleep' | 'rate-limited' | 'paused' | 'closed';
  /** Missing if the worker has no handler, so that the program fetches jobs itself. */
  readonly concurrency?: number | undefined;
}

/** A part of the record that a tracker is still filling in. */
export type Mutable<T> = { -readonly [K in keyof T]: T[K] };
