/** How long jobs waited. A delayed job is only promoted when a worker asks, so its wait begins at its due time. */
import { SECOND } from '#lib/time.ts';
import type { Promotion, Snapshot, SnapshotJob } from '../snapshot/schema.ts';
import { SAME_SCRIPT } from './activity.ts';
import { latest } from './jobs.ts';
import type { Activity, Job, Start } from './types.ts';

/** In ms. The two differ if the event that holds the job’s due time wasn’t sampled, and `most` can be Infinity. */
export interface Wait {
  readonly least: number;
  readonly most: number;
}

/** A job that leaves `delayed` this long before its original due time was moved or promoted by hand. */
const EARLY = 5 * SECOND;

/** When a promoted job began to wait, at the latest. */
export const promotedJobReadyAt = ({ at, dueAt = at }: Promotion): number => Math.min(at, dueAt);

/** Earlier versions of the script don’t say which `waiting` events were promotions, or when those jobs were due. */
export function inferPromotion(job: SnapshotJob, { lateStarts, starts, history }: Snapshot): Promotion | undefined {
  const mayHaveBeenDelayed = job.missing ? history?.includes('p') : job.delay;
  if (lateStarts || !mayHaveBeenDelayed || job.queuedAt === undefined) return undefined;
  // The start that promoted this job has the same time, give or take the script’s own duration.
  return { at: job.queuedAt, sweptAt: starts.find(({ at }) => at < job.queuedAt! - SAME_SCRIPT)?.at };
}

/** The due time that a job was added with. `changeDelay()` and `moveToDelayed()` don’t update it. */
export const originalDueTime = ({ timestamp, delay = 0 }: Job): number | undefined =>
  timestamp === undefined ? undefined : timestamp + delay;

/** How long a job had waited by a given time. Undefined if it has been requeued since then. */
export function waitOf({ at, job }: Pick<Start, 'at' | 'job'>, { events }: Activity): Wait | undefined {
  const { queuedAt, promotion, timestamp, delay, attempts = 0, isParent } = job;
  const original = originalDueTime(job);
  const since = (last: number, first = last): Wait => ({
    least: Math.max(0, at - last),
    most: Math.max(0, at - first),
  });
  if (queuedAt !== undefined && queuedAt > at) return undefined;
  if (promotion?.dueAt !== undefined) return since(promotedJobReadyAt(promotion));
  if (promotion) {
    const earliest = original !== undefined && original > promotion.at + EARLY ? timestamp : original;
    return since(promotion.at, Math.min(promotion.at, latest([earliest, promotion.sweptAt])));
  }
  if (queuedAt !== undefined) return since(queuedAt);
  // The job was queued before the sampled events, so only its hash is left.
  if (original !== undefined && !delay && attempts <= 1 && !isParent) return since(original);
  const last = Math.min(at, events.oldest ?? at);
  return since(last, Math.min(last, original ?? -Infinity));
}
