import { MINUTE, SECOND } from '#lib/time.ts';
import { fireTime } from '#emq/scores.ts';
import type { Snapshot, SnapshotJob } from '../snapshot/schema.ts';
import type { Diagnosis } from '../diagnosis.ts';

/** How long a free worker may take to react to a job. */
export const REACTION_TIME = SECOND;
/** Times this close together may have been recorded by the same script. */
export const SAME_SCRIPT = 50;

/** A snapshot with the values that several rules derive from it. Times are in ms, and -Infinity means never. */
export interface Facts extends Snapshot {
  readonly now: number;
  /** Jobs in `wait`, `paused` and `prioritized`. */
  readonly ready: number;
  /** Ready jobs, plus delayed jobs that are due. */
  readonly runnable: number;
  /** Since when a worker could have taken one of them. */
  readonly runnableSince: number;
  readonly lastStart: number;
  readonly lastFinish: number;
  /** How long jobs have been runnable without any job starting or finishing. */
  readonly stuckFor: number;
  /** A live worker leaves the key unset for a whole interval if its timer fires just before the key expires. */
  readonly hasStalledCheck: boolean;
  /** Whether a worker was alive in about the last minute. It may have died since. */
  readonly hasRecentWorker: boolean;
}

/** What a rule concludes. Evidence that doesn’t apply is `false`. */
export interface Finding extends Omit<Diagnosis, 'id' | 'evidence'> {
  readonly evidence: readonly (string | false)[];
}

export function deriveFacts(snapshot: Snapshot): Facts {
  const { keys, events, starts, dueCount = 0, stalledCheckTtl = -2 } = snapshot;
  const finished = [...keys.completed.jobs, ...keys.failed.jobs];
  // Events use the server’s clock, so they take precedence over the times that workers write.
  const lastStart = starts[0]?.at ?? latest([...keys.active.jobs, ...finished].map((job) => job.processedOn));
  const lastFinish = latest([
    events.completed ?? keys.completed.jobs[0]?.finishedOn,
    events.failed ?? keys.failed.jobs[0]?.finishedOn,
    ...starts.map(({ ended }) => ended?.at),
  ]);
  const now = snapshot.now ?? latest([0, events.newest, lastStart, lastFinish]);
  const ready = keys.wait.count + keys.paused.count + keys.prioritized.count;
  const runnableSince = Math.min(
    now,
    ...readyJobs(snapshot).map((job) => queuedBy(job, snapshot) ?? now),
    ...keys.delayed.jobs.map((job) => latest([dueTime(job), queuedBy(job, snapshot)])),
  );
  const hasStalledCheck = stalledCheckTtl >= 0;
  return {
    ...snapshot,
    now,
    ready,
    runnable: ready + dueCount,
    runnableSince,
    lastStart,
    lastFinish,
    stuckFor: now - latest([runnableSince, lastStart, lastFinish, events.resumed]),
    hasStalledCheck,
    hasRecentWorker:
      hasStalledCheck || keys.active.jobs.some(isLocked) || now - Math.max(lastStart, lastFinish) < MINUTE,
  };
}

/** The sampled jobs that are ready to run. A job may appear twice. */
export function readyJobs({ keys, priorities }: Snapshot): SnapshotJob[] {
  return [...keys.wait.jobs, ...keys.paused.jobs, ...keys.prioritized.jobs, ...priorities.map(({ job }) => job)];
}

/** The latest time at which a job can have entered its key. Bull has no events, so its times are estimates. */
export function queuedBy(job: SnapshotJob, { events }: Snapshot): number | undefined {
  return job.queuedAt ?? events.oldest ?? job.processedOn ?? (job.timestamp && job.timestamp + (job.delay ?? 0));
}

/** When a ready job began to wait. `timestamp` alone would overstate the wait of a promoted, retried or parent job. */
export function readySince(job: SnapshotJob, facts: Facts): number {
  const bound = queuedBy(job, facts) ?? facts.now;
  const wasRequeued = job.processedOn !== undefined || job.atm || job.isParent;
  if (job.timestamp === undefined || wasRequeued || (job.delay && job.queuedAt)) return bound;
  return Math.min(bound, job.timestamp + (job.delay ?? 0));
}

export function dueTime({ score = 'inf' }: SnapshotJob): number {
  return fireTime(Number(score.replace('inf', 'Infinity')));
}

export function isLocked({ lockTtl = -2 }: SnapshotJob): boolean {
  return lockTtl !== -2;
}

export function latest(times: readonly (number | undefined)[]): number {
  return Math.max(...times.filter((time) => time !== undefined));
}
