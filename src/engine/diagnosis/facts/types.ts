/** What any input shows. `undefined` means unknown, times are in Unix ms, and durations are in ms. */
import type { ScoreMeaning } from '#engine/queue/index.ts';
import type { ServerFacts } from '../parse/messages/server-facts.ts';
import type { Promotion, Snapshot, SnapshotStart } from '../snapshot/schema.ts';
import type { QueueEvent } from './events.ts';

type Unknown<Fields> = { readonly [Name in keyof Fields]?: Fields[Name] | undefined };

export interface Facts {
  /** Empty if the input says nothing about the server. */
  readonly server: Readonly<ServerFacts>;
  readonly queue?: QueueFacts;
}

export interface Job extends Unknown<{
  score: number;
  /** The job has no hash. */
  missing: boolean;
  timestamp: number;
  priority: number;
  delay: number;
  processedOn: number;
  finishedOn: number;
  attempts: number;
  stalls: number;
  /** Its latest `waiting` or `delayed` event. */
  queuedAt: number;
  /** Set if that event moved it out of `delayed`. */
  promotion: Promotion;
  /** How long it has waited, if it is runnable. Report this, rather than the time since `readyAt`. */
  wait: Wait;
  /** When a worker could probably first have taken it. */
  readyAt: number;
  /** -2 means that there is no lock. */
  lockTtl: number;
  hasProgress: boolean;
  progressAt: number;
  /** At least one of its children has completed. */
  isParent: boolean;
  failedChildren: number;
  /** Its missing lock or hash may only mean that the job was changing state. */
  isUnconfirmed: boolean;
}> {
  /** A byte string. */
  readonly id: string;
}

export interface Scheduler
  extends Job, Pick<KeyFacts, 'clockDoubt'>, Unknown<{ hasNextJob: boolean; every: number; leftoverKey: string }> {
  readonly hasEnded: boolean;
  /** The input can’t tell a lost job from the normal end of the schedule. */
  readonly mayHaveEnded: boolean;
}

export interface KeyFacts extends Unknown<{
  meaning: ScoreMeaning;
  /** Set if `now` may be long after the key was read. */
  clockDoubt: 'missing' | 'later';
}> {
  /** A lower bound, unless `isExact` is set. */
  readonly count: number;
  readonly isExact: boolean;
  /** The known jobs. Scored ones are in Redis’s order, except that a snapshot lists finished jobs newest first. */
  readonly jobs: readonly Job[];
}

export interface QueueFacts extends Unknown<{
  /** What shows that the queue is paused. */
  pause: 'flag' | 'bull' | 'list' | false;
  /** Infinity if there is no global limit. */
  concurrency: number;
  /** The global rate limit and the counter that all limits share. `null` means that there is none. */
  rateLimit: { readonly max: number; readonly duration: number | undefined } | null;
  limiter: Unknown<{ count: number; ttl: number }> | null;
  /** The arrival counter of `prioritized`. */
  arrivals: number;
  /** Jobs whose hashes are known, but not their keys. */
  unlisted: readonly Job[];
  /** Only a snapshot has these, because they need every key to be read at the same moment. */
  activity: Activity;
  lookup: Pick<Snapshot, 'queue' | 'errors' | 'scan' | 'databases' | 'hasMeta' | 'hasIdCounter'>;
}> {
  readonly now: number;
  readonly keys: Readonly<Record<keyof Snapshot['keys'], KeyFacts>>;
  readonly schedulers: readonly Scheduler[];
  /** At least this many jobs are in `wait`, `paused` and `prioritized`. */
  readonly ready: number;
  /** Ready jobs, plus delayed jobs that are known to be due. */
  readonly runnable: number;
  /** A job is known to be locked, so a worker is running or has only just stopped. */
  readonly hasLock: boolean;
}

/** A queue that was read by a snapshot. */
export type ObservedQueue = QueueFacts & { readonly activity: Activity };

export interface Start {
  readonly at: number;
  readonly job: Job;
  readonly ended?: { readonly at: number; readonly outcome: 'completed' | 'failed' | 'requeued' } | undefined;
}

/** In ms. The two differ if no sampled event says when the job became ready, and `most` can be Infinity. */
export interface Wait {
  readonly least: number;
  readonly most: number;
}

/** A start and the wait before it. A job that was delayed has a `promotion`, and has waited since its due time. */
export interface LateStart extends SnapshotStart, Wait {
  readonly promotion?: Promotion;
}

/** The longest waits among the sampled starts. The snapshot’s schema describes the fields. */
export interface StartWaits {
  readonly count: number;
  readonly from?: number | undefined;
  readonly hasUnknown?: boolean | undefined;
  readonly plain?: LateStart | undefined;
  readonly other?: { readonly job: Job; readonly at: number; readonly readyFrom: number } | undefined;
}

/** What the queue has been doing. -Infinity means never. */
export interface Activity extends Unknown<{
  /** The sampled events, newest first. Version 1 snapshots don’t list them. */
  history: readonly QueueEvent[];
  /** Whether the number of ready jobs has been rising or falling. */
  trend: 'growing' | 'steady' | 'shrinking';
  /** The longest and the mean duration of recent successful attempts. */
  longestRun: number;
  meanRun: number;
  /** Like the mean, but one long job doesn’t raise it. */
  typicalRun: number;
  recent: NonNullable<Snapshot['recent']>;
  duplicate: { readonly at: number; readonly job: Job };
  deduplicated: Omit<NonNullable<Snapshot['deduplicated']>, 'job'> & { readonly job: Job };
}> {
  readonly events: Snapshot['events'];
  /** Newest first. */
  readonly starts: readonly Start[];
  readonly waits: StartWaits;
  /** Recent starts of delayed jobs that are known to have waited, longest wait first. */
  readonly lateStarts: readonly LateStart[];
  readonly lastStart: number;
  readonly lastFinish: number;
  /** How recent attempts ended, newest first: `completed`, `failed`, or if retried, `requeued` or `recovered`. */
  readonly outcomes: readonly QueueEvent[];
  /** False if the outcomes come from stored jobs, which leaves out any that were removed. */
  readonly hasAllOutcomes: boolean;
  /** The oldest job of each priority, least urgent first. `ahead` counts the prioritised jobs that are more urgent. */
  readonly priorities: readonly { readonly count: number; readonly ahead: number; readonly job: Job }[];
  /** How long the oldest known runnable job has probably waited, or 0 if there is none, and what is certain of that. */
  readonly longestWait: number;
  readonly knownWait: Wait;
  /** Since when jobs have certainly been runnable, and for how long none has started or finished meanwhile. */
  readonly runnableSince: number;
  readonly stuckFor: number;
  readonly hasMarker: boolean;
  /** A live worker leaves the key unset for a whole interval if its timer fires just before the key expires. */
  readonly hasStalledCheck: boolean;
  /** Whether a worker was alive in about the last minute. It may have died since. */
  readonly hasRecentWorker: boolean;
  /** Whether the queue belongs to Bull, which has no event stream. */
  readonly isBull: boolean;
  readonly hasAllSchedulers: boolean;
  /** Whether the last job in `delayed` is among the known ones. */
  readonly hasLastDueTime: boolean;
}
