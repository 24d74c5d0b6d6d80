/** How long jobs waited. A delayed job is only promoted when a worker asks, so its wait begins at its due time. */
import { greatest } from 'd3-array';
import { SECOND } from '#lib/time.ts';
import type { Promotion, Snapshot, SnapshotJob } from '../snapshot/schema.ts';
import { latest } from './jobs.ts';
import type { Job, LateStart, Start, StartWaits } from './types.ts';

/** In ms. The two differ if the event that holds the job’s due time wasn’t sampled, and `most` can be Infinity. */
export interface Wait {
  readonly least: number;
  readonly most: number;
}

/** Times this close together, in ms, may have been recorded by the same script. */
export const SAME_SCRIPT = 50;
/** A job that leaves `delayed` this long before its original due time was moved or promoted by hand. */
const EARLY = 5 * SECOND;

/** When a promoted job began to wait, at the latest. */
export const promotedJobReadyAt = ({ at, dueAt = at }: Promotion): number => Math.min(at, dueAt);

/** How long after its due time a delayed job started, at the least. */
export const latenessOf = ({ at, promotion }: LateStart): number => at - promotedJobReadyAt(promotion);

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
export function waitOf({ at, job }: Pick<Start, 'at' | 'job'>, events: Snapshot['events']): Wait | undefined {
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

const isPlain = ({ job, least, most }: Start & Wait): boolean => !job.promotion && least === most;

/** Works out the script’s `waits` from the listed starts, for Bull, an earlier script or a sample of events without a start. */
export function findLongestWaits(starts: readonly Start[], events: Snapshot['events']): StartWaits {
  const waits = starts.flatMap((start) => {
    const wait = waitOf(start, events);
    return wait ? { ...start, ...wait } : [];
  });
  const plain = greatest(waits.filter(isPlain), ({ most }) => most);
  const other = greatest(
    waits.filter((wait) => !isPlain(wait) && wait.most < Infinity),
    ({ most }) => most,
  );
  return {
    count: new Set(waits.map(({ job }) => job.id)).size,
    from: waits.at(-1)?.at,
    hasUnknown: waits.some(({ most }) => most === Infinity),
    plain: plain && { id: plain.job.id, at: plain.at, readyAt: plain.at - plain.most, isExact: true },
    other: other && { job: other.job, at: other.at, readyFrom: other.at - other.most },
  };
}
