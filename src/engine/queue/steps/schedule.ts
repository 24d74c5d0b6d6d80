import type { Send } from '#engine/redis/index.ts';
import { jobKey, type QueueKeys } from '../keys.ts';
import { addDelayed, enqueue, type ReadyJob } from './add.ts';

/**
 * How a job scheduler makes its jobs, one at a time. Of its own hash only `every` and `offset` are written, of a job's
 * `delay` and `priority`; the queue may be paused, since the upsert looks elsewhere then.
 */

/** How often a scheduler's jobs run. */
interface Interval {
  /** In ms, from slot to slot. */
  readonly every: number;
  /** How far the slots are from whole multiples of `every`, in ms; 0 when no slot has said so yet. */
  readonly offset?: number | undefined;
  /** When the first one is, in Unix ms. */
  readonly startDate?: number | undefined;
}

/**
 * A scheduler as it is declared: its id, its jobs' priority, and an interval. One with a pattern has no `every`: bullmq's
 * JavaScript computes its next `slot`, in Unix ms, and the scripts believe it.
 */
export type Scheduler = ReadyJob & (Interval | { readonly every?: never; readonly slot: number });

/** A scheduler's next job. */
export interface NextRun {
  readonly id: string;
  /** In Unix ms. */
  readonly slot: number;
}

interface UpsertedRun extends NextRun {
  /** The slot of the job that it takes the place of; undefined when none was removed. */
  readonly replaced: number | undefined;
}

/** The most slots that an upsert finds taken before it gives up. */
const MAX_TAKEN_SLOTS = 32;

/**
 * The next slot of an interval (`getJobSchedulerEveryNextMillis`): one interval after the one before, however late that
 * was taken. When this has passed, too, it is the next of the grid.
 * @param previous undefined for the first one
 * @returns the slot in Unix ms, and the offset of the grid it is on, in ms
 */
export function nextEverySlot(
  previous: number | undefined,
  { every, offset = 0, startDate }: Interval,
  now: number,
): { readonly slot: number; readonly offset: number } {
  let slot = now;
  if (previous !== undefined) slot = previous + every;
  else if (startDate !== undefined) slot = Math.max(startDate, now);
  else if (offset > 0) slot = gridSlotAfter(now, every, offset);
  if (slot < now) slot = gridSlotAfter(now, every, offset);
  return { slot: Math.floor(slot), offset: Math.floor(offset || slot - Math.floor(slot / every) * every) };
}

function gridSlotAfter(now: number, every: number, offset: number): number {
  const slot = Math.floor(now / every) * every + offset;
  return slot <= now ? slot + every : slot;
}

/**
 * Declares a scheduler as `addJobScheduler-11` does: its one entry in `repeat` is written, and the job that this pointed
 * at is made anew, if it still waits.
 * @param now what the client's clock says, in Unix ms
 * @returns undefined when the slots are taken by jobs that have run, and nothing is added
 */
export function upsertScheduler(
  send: Send,
  keys: QueueKeys,
  scheduler: Scheduler,
  now: number,
): UpsertedRun | undefined {
  const { id, tier, every } = scheduler;
  const hash = schedulerKey(keys, id);
  const previous = plannedSlot(send, keys, id);
  const isAsBefore = every !== undefined && previous !== undefined && Number(send('HGET', hash, 'every')) === every;
  let { slot, offset } =
    scheduler.every === undefined
      ? { slot: scheduler.slot, offset: 0 }
      : nextEverySlot(isAsBefore ? previous : undefined, scheduler, now);
  const replaced = previous !== undefined && removeWaiting(send, keys, jobIdOf(id, previous)) ? previous : undefined;
  if (replaced !== undefined) {
    offset = Number(send('HGET', hash, 'offset'));
    if (isAsBefore) slot = replaced;
  }
  for (let taken = 0; send('EXISTS', jobKey(keys, jobIdOf(id, slot))) === 1; taken += 1) {
    if (every === undefined && replaced !== undefined) break;
    if (every === undefined || taken === MAX_TAKEN_SLOTS) return undefined;
    slot += every;
  }
  send('ZADD', keys.repeat, slot, id);
  send('DEL', hash);
  send('HSET', hash, ...(every === undefined ? [] : ['every', every]), 'offset', offset);
  return { ...addRun(send, keys, { id, tier }, slot, now), replaced };
}

/**
 * Makes the next job of the scheduler that a job comes from, as `updateJobScheduler-12` does: the Node worker calls it
 * with each job that it has taken, before it runs it.
 * @param now what the worker's clock says, in Unix ms
 * @param slot the next one of a pattern, which the worker has computed
 * @returns undefined when no scheduler points at this job, or its next job is there, and nothing is done
 */
export function scheduleNext(
  send: Send,
  keys: QueueKeys,
  job: ReadyJob,
  now: number,
  slot?: number,
): NextRun | undefined {
  const id = schedulerOf(job.id);
  const previous = id === undefined ? undefined : plannedSlot(send, keys, id);
  if (id === undefined || previous === undefined) return undefined;
  const [every, offset] = (send('HMGET', schedulerKey(keys, id), 'every', 'offset') as (string | null)[]).map(Number);
  const next = every ? nextEverySlot(previous, { every, offset }, now).slot : slot!;
  if (job.id !== jobIdOf(id, previous) || send('EXISTS', jobKey(keys, jobIdOf(id, next))) === 1) return undefined;
  send('ZADD', keys.repeat, next, id);
  return addRun(send, keys, { id, tier: job.tier }, next, now);
}

/**
 * Removes a scheduler as `removeJobScheduler-3` does, and its next job if that is in `delayed`: elsewhere it stays, and
 * runs.
 * @returns whether there was one
 */
export function removeScheduler(send: Send, keys: QueueKeys, id: string): boolean {
  const planned = plannedSlot(send, keys, id);
  if (planned === undefined) return false;
  const job = jobIdOf(id, planned);
  if (send('ZREM', keys.delayed, job) === 1) send('DEL', jobKey(keys, job));
  send('ZREM', keys.repeat, id);
  send('DEL', schedulerKey(keys, id));
  return true;
}

/** The id of the scheduler that made a job; undefined for any other job. */
export function schedulerOf(jobId: string): string | undefined {
  return /^repeat:(.*):\d+$/.exec(jobId)?.[1];
}

/** Where its `repeat` entry points, in Unix ms. */
function plannedSlot(send: Send, { repeat }: QueueKeys, id: string): number | undefined {
  const score = send('ZSCORE', repeat, id);
  return score === null ? undefined : Number(score);
}

function schedulerKey({ repeat }: QueueKeys, id: string): string {
  return `${repeat}:${id}`;
}

function jobIdOf(schedulerId: string, slot: number): string {
  return `repeat:${schedulerId}:${slot}`;
}

/** Takes a job out of where it waits. While the queue is paused, a list is looked through that holds none. */
function removeWaiting(send: Send, keys: QueueKeys, jobId: string): boolean {
  if (send('EXISTS', jobKey(keys, jobId)) === 0) return false;
  const isOut =
    send('ZREM', keys.delayed, jobId) === 1 ||
    send('ZREM', keys.prioritized, jobId) === 1 ||
    send('LREM', send('HEXISTS', keys.meta, 'paused') === 1 ? keys.paused : keys.wait, 1, jobId) === 1;
  if (isOut) send('DEL', jobKey(keys, jobId));
  return isOut;
}

/** @param scheduler its id, and its jobs' priority */
function addRun(send: Send, keys: QueueKeys, { id, tier }: ReadyJob, slot: number, now: number): NextRun {
  const job = { id: jobIdOf(id, slot), tier };
  const delay = Math.max(slot - now, 0);
  send('HSET', jobKey(keys, job.id), 'delay', delay, 'priority', tier);
  if (delay > 0) addDelayed(send, keys, { id: job.id, due: slot });
  else enqueue(send, keys, job);
  return { id: job.id, slot };
}
