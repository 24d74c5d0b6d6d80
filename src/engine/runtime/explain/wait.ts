import type { JobRecord, Span } from '../record/run-record.ts';
import type { RunResult } from '../run-result.ts';
import type { RunSpec } from '../run-spec.ts';

export interface Run {
  readonly spec: RunSpec;
  readonly result: RunResult;
}

/** In ms since the start of the run. */
export interface Interval {
  readonly from: number;
  readonly to: number;
}

/** Why the workers of one process were not asking for a job. */
export type WorkerCause =
  | 'frozen'
  | 'disconnected'
  | 'worker-paused'
  | 'worker-not-started'
  | 'worker-closed'
  | 'process-ended'
  | 'worker-rate-limited'
  | 'worker-asleep'
  | 'event-loop-blocked'
  | 'clock-behind'
  | 'reconnecting';

export type Cause =
  | WorkerCause
  | 'not-due'
  | 'no-worker'
  | 'queue-paused'
  | 'limiter'
  | 'manual-rate-limit'
  | 'global-concurrency'
  | 'slots-held'
  | 'jobs-ahead'
  | 'children'
  | 'failed-child'
  | 'round-trip'
  | 'unknown';

export interface Reason {
  readonly cause: Cause;
  readonly process?: string | undefined;
  /** The number of slots, or the global concurrency. */
  readonly limit?: number | undefined;
}

/** A stretch of a wait with one cause. */
export interface WaitPart extends Interval, Reason {
  /** What the job was waiting for: the jobs in the slots, or its children. */
  readonly blockers: readonly Blocker[];
}

export interface Blocker extends Interval {
  readonly job: JobRecord;
  readonly span: Span;
}

/** A shorter delay than this, in ms, may be just round trips and timer resolution. */
export const NOTICEABLE = 20;

export function intervalOf({ result }: Run, { from, to }: { from: number; to?: number | undefined }): Interval {
  return { from, to: to ?? Math.max(from, result.record.jobsEndAt ?? result.endedAt) };
}

export function isSameReason(a: Reason, b: Reason): boolean {
  return a.cause === b.cause && a.process === b.process && a.limit === b.limit;
}

export function overlaps(a: Interval, b: Interval): boolean {
  return a.from < b.to && b.from < a.to;
}

/** The start of a process that was running at a moment. */
export function lifeAt({ result }: Run, process: string, at: number): RunResult['processes'][number] | undefined {
  return result.processes.findLast(({ name, startedAt }) => name === process && startedAt <= at);
}

/** Splits `bull:mail (database 2)` into `bull:mail` and 2. */
export function splitDatabase(queue: string): [name: string, database: number] {
  const [, name = queue, database = 0] = /^(.*) \(database (\d+)\)$/s.exec(queue) ?? [];
  return [name, Number(database)];
}
