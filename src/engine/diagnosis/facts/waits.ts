/** How long jobs waited. A delayed job is only promoted when a worker asks, so its wait begins at its due time. */
import { greatest } from 'd3-array';
import { toBytes } from '#engine/redis/index.ts';
import { SECOND } from '#lib/time.ts';
import type { Promotion, Snapshot, SnapshotJob } from '../snapshot/schema.ts';
import { latest } from './jobs.ts';
import type { Job, LateStart, Start, StartWaits, Wait } from './types.ts';

type ListedStart = NonNullable<NonNullable<Snapshot['waits']>['plain'] | NonNullable<Snapshot['lateStarts']>[number]>;

/** Times this close together, in ms, may have been recorded by the same script. */
export const SAME_SCRIPT = 50;
/** A job that leaves `delayed` this long before its original due time was moved or promoted by hand. */
const EARLY = 5 * SECOND;

/** How long a free worker may take to react to a job. */
export const REACTION_TIME = SECOND;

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

const waitBetween = (at: number, last: number, first = last): Wait => ({
  least: Math.max(0, at - last),
  most: Math.max(0, at - first),
});

/**
 * How long a job had waited by a given time. Undefined if it has been requeued since then.
 * @param hasStarted false if it is still waiting, so that any attempt in its hash is an earlier one
 */
export function waitOf({ at, job }: Start, events: Snapshot['events'], hasStarted = true): Wait | undefined {
  const { queuedAt, promotion, timestamp, delay, attempts = 0, isParent } = job;
  const lastAttempt = hasStarted ? undefined : job.processedOn;
  const original = originalDueTime(job);
  const isFirstRun = attempts <= Number(hasStarted) && lastAttempt === undefined;
  const addedReadyAt = isFirstRun && !delay && !isParent ? original : undefined;
  function earliest(last: number, sweptAt?: number): number {
    const wasMoved = original !== undefined && original > last + EARLY;
    return Math.min(last, latest([lastAttempt ?? (wasMoved ? timestamp : original), sweptAt]));
  }
  if (queuedAt !== undefined && queuedAt > at) return undefined;
  if (promotion?.dueAt !== undefined) return waitBetween(at, Math.min(promotion.at, promotion.dueAt));
  if (promotion) return waitBetween(at, promotion.at, earliest(promotion.at, promotion.sweptAt));
  // A waiting job is older than its event if its producer couldn’t reach Redis, or has a slow clock.
  if (queuedAt !== undefined)
    return waitBetween(at, queuedAt, hasStarted ? queuedAt : Math.min(queuedAt, addedReadyAt ?? queuedAt));
  // The job was queued before the sampled events, so only its hash is left.
  const last = Math.min(at, events.oldest ?? at);
  if (addedReadyAt !== undefined) return waitBetween(at, Math.min(last, addedReadyAt));
  // It may have been promoted as soon as it was added, which leaves no trace in its hash.
  return waitBetween(at, last, hasStarted ? earliest(last) : Math.min(last, lastAttempt ?? timestamp ?? -Infinity));
}

/** Reads a start that the script listed. The snapshot has the hash of only one such job, in `waits.other`. */
export function readLateStart(start: ListedStart, { waits }: Snapshot): LateStart {
  const { id, at, runBefore: run } = start;
  const readyAt = 'readyAt' in start ? start.readyAt : Math.min(start.promotion.at, start.promotion.dueAt ?? Infinity);
  const isExact = 'readyAt' in start ? start.isExact : start.promotion.dueAt !== undefined;
  const addedAt = waits?.other?.job.id === id ? waits.other.job.timestamp : undefined;
  const bound = Math.min(readyAt, latest([addedAt, 'promotion' in start ? start.promotion.sweptAt : undefined]));
  // Earlier scripts measure no gap for a delayed job, but any start would have promoted it.
  const gapEnd = start.longestGap === undefined && 'promotion' in start ? start.promotion.at : undefined;
  return {
    ...start,
    ...waitBetween(at, readyAt, isExact ? readyAt : bound),
    id: toBytes(id),
    longestGap: gapEnd === undefined ? start.longestGap : gapEnd - readyAt,
    runBefore: run && (gapEnd ?? run.to) - run.to <= REACTION_TIME ? { ...run, id: toBytes(run.id) } : undefined,
  };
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
    plain: plain && { id: plain.job.id, at: plain.at, least: plain.least, most: plain.most },
    other: other && { job: other.job, at: other.at, readyFrom: other.at - other.most },
  };
}
