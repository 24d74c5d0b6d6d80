/** The stored format that snapshot.lua returns, described in docs/using/snapshot.md. Times and durations are in ms. */
import * as v from 'valibot';
import { parseServerFields } from '../parse/messages/server-facts.ts';

export const SNAPSHOT_VERSION = 2;

const number = v.pipe(v.number(), v.finite());
const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const optionalNumber = v.optional(number);
const score = v.pipe(v.string(), v.regex(/^-?(?:inf|\d+(?:\.\d+)?(?:e[+-]?\d+)?)$/));

/** cjson encodes an empty array as `{}`. */
function luaArray<Item>(item: v.GenericSchema<unknown, Item>): v.GenericSchema<unknown, Item[]> {
  return v.pipe(
    v.unknown(),
    v.transform((value) => (v.is(v.strictObject({}), value) ? [] : value)),
    v.pipe(v.array(item), v.maxLength(1000)),
  );
}

/** A job’s move from `delayed` to `wait` or `prioritized`, or the arrival there of a scheduler’s run that was already due. */
const promotion = v.object({
  at: number,
  /** From the job’s latest `delayed` event, if that was read. It is never earlier than that event. */
  dueAt: optionalNumber,
  /** The last start of any job before the promotion. That worker would have promoted this job if it had been due. */
  sweptAt: optionalNumber,
});

const job = v.object({
  id: v.string(),
  score: v.optional(score),
  /** The job has no hash. */
  missing: v.optional(v.boolean()),
  timestamp: optionalNumber,
  priority: optionalNumber,
  /** The delay it was added with. */
  delay: optionalNumber,
  /** Its latest `waiting` or `delayed` event, if that was sampled. */
  queuedAt: optionalNumber,
  /** Set if it has been promoted since it was last delayed. Missing from any snapshot that has no `lateStarts`. */
  promotion: v.optional(promotion),
  processedOn: optionalNumber,
  finishedOn: optionalNumber,
  /** Attempts made. */
  atm: optionalNumber,
  /** Times stalled. */
  stc: optionalNumber,
  /** At least one of its children has completed. */
  isParent: v.optional(v.boolean()),
  /** For active jobs only: -2 means that there is no lock. */
  lockTtl: optionalNumber,
  /** For active jobs only: whether it has ever reported progress, and when, if that event was sampled. */
  hasProgress: v.optional(v.boolean()),
  progressAt: optionalNumber,
  /** For waiting parents only: the failures among up to ten of its unprocessed children. */
  failedChildren: optionalNumber,
});

/** A start that followed a wait, and what the events show of that wait. Earlier scripts leave out some or all of that. */
const lateStart = v.object({
  id: v.string(),
  at: number,
  priority: optionalNumber,
  /** The longest part of the wait in which no job started, other than because of the global rate limit. */
  longestGap: optionalNumber,
  /** The attempt that ended with that gap. Without `longestGap`, it is the last one to end before the promotion. */
  runBefore: v.optional(v.object({ id: v.string(), from: number, to: number })),
  /** How many other jobs started during the wait, and how many of those had joined the line after this one. */
  otherStarts: v.optional(count),
  overtakers: v.optional(count),
  /**
   * How much of the wait the events cover, how much of that fell in full windows of the global rate limit whose end a
   * job was waiting for, and for how long as many jobs were active as the global concurrency allows.
   */
  seenFor: optionalNumber,
  limitedFor: optionalNumber,
  fullFor: optionalNumber,
});

/** `last` samples the far end of a truncated `wait`, `delayed`, `prioritized` or `waiting-children`. */
const key = v.object({ count, jobs: luaArray(job), truncated: v.boolean(), last: v.optional(luaArray(job)) });

const currentSchema = v.object({
  version: v.literal(SNAPSHOT_VERSION),
  /** `prefix:name`. */
  queue: v.string(),
  /** Missing if TIME was refused. */
  now: optionalNumber,
  keys: v.object({
    wait: key,
    paused: key,
    active: key,
    prioritized: key,
    delayed: key,
    'waiting-children': key,
    completed: key,
    failed: key,
  }),
  dueCount: v.optional(count),
  /** Least urgent first. `ahead` counts the prioritised jobs that are more urgent. */
  priorities: luaArray(v.object({ count, ahead: count, job })),
  prioritiesTruncated: v.boolean(),
  /** `ic` counts the jobs created so far. The job has a score only while it is in `delayed`. */
  schedulers: luaArray(
    v.object({
      id: v.string(),
      score,
      job,
      every: optionalNumber,
      limit: optionalNumber,
      ic: optionalNumber,
      endDate: optionalNumber,
    }),
  ),
  schedulersTruncated: v.boolean(),
  meta: v.object({
    paused: optionalNumber,
    concurrency: optionalNumber,
    max: optionalNumber,
    duration: optionalNumber,
  }),
  hasMeta: v.boolean(),
  hasIdCounter: v.boolean(),
  hasMarker: v.boolean(),
  bullPaused: v.boolean(),
  stalledCheckTtl: optionalNumber,
  limiterCount: v.optional(v.pipe(v.string(), v.digits())),
  limiterTtl: optionalNumber,
  /** The period that the sampled events cover, and the latest time of five kinds of event. A pause can be older. */
  events: v.object({
    oldest: optionalNumber,
    newest: optionalNumber,
    paused: optionalNumber,
    resumed: optionalNumber,
    completed: optionalNumber,
    failed: optionalNumber,
    stalled: optionalNumber,
    /** The mean and longest successful attempt, and the longest time between two starts. */
    meanRun: optionalNumber,
    longestRun: optionalNumber,
    longestGap: optionalNumber,
    truncated: v.boolean(),
  }),
  /**
   * A letter for each sampled event, newest first: `n`ew job, `d`uplicate, `w`aiting, `c`ompleted or `f`ailed. A start
   * is `a`, or `r` if the job was then requeued, or `s` if it was requeued but has since succeeded. A delay is `p` if
   * the job was later promoted, or `e` if that happened more than 5 seconds early.
   */
  history: v.optional(v.pipe(v.string(), v.regex(/^[ndwcfarspe]{0,1000}$/))),
  /** The stored failures of the last five minutes, and the stored completions since the first of them. */
  recent: v.optional(v.object({ firstFailure: optionalNumber, failed: count, completed: count })),
  /** The latest add that was ignored, and the job that already had its id. */
  duplicate: v.optional(v.object({ at: number, job })),
  /**
   * The adds that deduplication has dropped since a job was last added, which was at `addedAt` if that was sampled. The
   * other fields describe the latest: its time, its key’s PTTL, and the job that held its id, with a score if delayed.
   */
  deduplicated: v.optional(v.object({ count, addedAt: optionalNumber, at: number, ttl: optionalNumber, job })),
  /** The latest `active` events, newest first. */
  starts: luaArray(
    v.object({
      at: number,
      job,
      ended: v.optional(v.object({ at: number, outcome: v.picklist(['completed', 'failed', 'requeued']) })),
    }),
  ),
  /**
   * The longest waits of the sampled starts in the 15 minutes up to the latest. Earlier scripts leave this out.
   * `count` jobs started, the first at `from`. `hasUnknown` is set if nothing says when one of them became ready.
   */
  waits: v.optional(
    v.object({
      count,
      from: optionalNumber,
      hasUnknown: v.optional(v.boolean()),
      /** The longest wait of a job that wasn’t delayed. Unless `isExact`, the job may have been ready earlier. */
      plain: v.optional(v.object({ ...lateStart.entries, readyAt: number, isExact: v.boolean() })),
      /** Of the delayed jobs and the inexact waits, the one that can have been longest. It began at `readyFrom` or later. */
      other: v.optional(v.object({ job, at: number, readyFrom: number })),
    }),
  ),
  /** Up to 20 of those starts, of delayed jobs that waited for a second or more, longest wait first. The earliest scripts have none. */
  lateStarts: v.optional(luaArray(v.object({ ...lateStart.entries, promotion }))),
  /** Fields of INFO. Missing, like the databases that hold keys, if INFO was refused. */
  info: v.optional(v.pipe(v.record(v.string(), v.unknown()), v.transform(parseServerFields))),
  databases: v.optional(luaArray(count)),
  scan: v.optional(v.object({ queues: luaArray(v.string()), truncated: v.boolean() })),
  /** Refused commands. `wrongType` names the key if its type was the reason. */
  errors: luaArray(v.object({ command: v.string(), wrongType: v.optional(v.string()) })),
});

/** Moves the server fields of version 1 to their INFO names. The facts that it lacks stay unknown. */
function upgrade(stored: Record<string, unknown>): unknown {
  if (stored['version'] !== 1) return stored;
  const server = stored['server'] as Record<string, unknown> | undefined;
  const info = server && {
    used_memory: server['usedMemory'],
    maxmemory: server['maxMemory'],
    mem_not_counted_for_evict: server['exemptMemory'],
    evicted_keys: server['evictedKeys'],
    errorstat_OOM: server['oomErrors'],
    maxmemory_policy: server['policy'],
    role: server['replicaLink'] && 'replica',
    master_link_status: server['replicaLink'],
    cluster_enabled: Number(server['cluster']),
  };
  return { ...stored, version: SNAPSHOT_VERSION, info, databases: server?.['databases'] };
}

export const snapshotSchema: v.GenericSchema<unknown, Snapshot> = v.pipe(
  v.looseObject({}),
  v.transform(upgrade),
  currentSchema,
);

export type Snapshot = v.InferOutput<typeof currentSchema>;
export type Promotion = v.InferOutput<typeof promotion>;
export type SnapshotJob = v.InferOutput<typeof job>;

/** Writes a snapshot on one line, in the form that the script returns. */
export function serialiseSnapshot(snapshot: Snapshot): string {
  return JSON.stringify({ queueSnapshot: snapshot }).replaceAll(' ', '\\u0020');
}

export type SnapshotStart = v.InferOutput<typeof lateStart>;
