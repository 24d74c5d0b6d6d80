import { min } from 'd3-array';
import { SECOND } from '#lib/time.ts';
import { toBytes } from '#engine/redis/index.ts';
import type { Snapshot, SnapshotJob } from '../snapshot/schema.ts';
import { deriveActivity } from './activity.ts';
import { dueTime, isLocked, latest, pendingJobs } from './jobs.ts';
import type { Facts, Job, KeyFacts, ObservedQueue, QueueFacts, Scheduler } from './types.ts';
import { inferPromotion, originalDueTime, waitOf } from './waits.ts';

export function factsFromSnapshot(snapshot: Snapshot): Facts & { readonly queue: ObservedQueue } {
  const { meta, events, hasMeta, stalledCheckTtl = -2, limiterCount, limiterTtl = 0, dueCount = 0 } = snapshot;
  const stored = Object.values(snapshot.keys).flatMap(({ jobs }) => jobs);
  const now = snapshot.now ?? events.newest ?? latest([0, ...stored.map((job) => job.finishedOn ?? job.processedOn)]);

  function toJob(source: SnapshotJob): Job {
    const job: Job = {
      ...source,
      promotion: source.promotion ?? inferPromotion(source, snapshot),
      id: toBytes(source.id),
      score: source.score === undefined ? undefined : toScore(source.score),
      attempts: source.atm,
      stalls: source.stc,
    };
    const wait = waitOf({ at: now, job }, events, false) ?? { least: 0, most: 0 };
    return { ...job, wait, readyAt: readySince(job, now - wait.least, events) };
  }
  function toDelayed(job: Job): Job {
    const readyAt = dueSince(job, events);
    return { ...job, promotion: undefined, readyAt, wait: { least: now - readyAt, most: now - readyAt } };
  }
  const toKey = (
    part: keyof Snapshot['keys'],
    adjust = (job: Job): Job => job,
    between: SnapshotJob[] = [],
  ): KeyFacts => {
    const { count, jobs, last = [] } = snapshot.keys[part];
    const distinct = new Map([...jobs, ...between, ...last].map((job) => [job.id, job]));
    return { count, isExact: true, jobs: [...distinct.values()].map(toJob).map(adjust) };
  };
  const oldestByPriority = snapshot.priorities.map(({ job }) => job);
  const prioritized = toKey('prioritized', undefined, oldestByPriority);
  const keys: QueueFacts['keys'] = {
    wait: toKey('wait'),
    paused: toKey('paused'),
    active: toKey('active', (job) => {
      if (hasUnnamedEvent(snapshot)) return { ...job, hasProgress: true, progressAt: events.newest };
      // Bull locks a job one round trip after making it active, and a retry still has the earlier start time.
      if (hasMeta || stalledCheckTtl < 0 || job.lockTtl !== -2) return job;
      return job.processedOn ? { ...job, isUnconfirmed: !!job.attempts } : { ...job, lockTtl: undefined };
    }),
    prioritized: {
      ...prioritized,
      jobs: prioritized.jobs.toSorted((a, b) => a.score! - b.score!),
      meaning: 'prioritized',
    },
    delayed: {
      ...toKey('delayed', toDelayed),
      meaning: 'delayed',
    },
    'waiting-children': toKey('waiting-children'),
    completed: toKey('completed'),
    failed: toKey('failed'),
  };
  const ready = keys.wait.count + keys.paused.count + keys.prioritized.count;
  // The script counts negative scores too, but workers never promote them.
  const neverDue = keys.delayed.jobs.filter(({ score = 0 }) => score < 0).length;
  const queue: QueueFacts = {
    now,
    keys,
    ready,
    runnable: ready + Math.max(0, dueCount - neverDue),
    hasLock: keys.active.jobs.some(isLocked),
    schedulers: snapshot.schedulers.map((scheduler) => toScheduler(scheduler, snapshot, { now, keys })),
    pause: snapshot.bullPaused ? 'bull' : meta.paused !== undefined && 'flag',
    concurrency: meta.concurrency ?? Infinity,
    rateLimit: meta.max === undefined ? null : { max: meta.max, duration: meta.duration },
    limiter: limiterCount !== undefined && limiterTtl > 0 ? { count: Number(limiterCount), ttl: limiterTtl } : null,
    lookup: snapshot,
  };
  return { server: snapshot.info ?? {}, queue: { ...queue, activity: deriveActivity(snapshot, queue, toJob) } };
}

/** Version 1 doesn’t name progress events, but little else happens in a queue whose only job is running. */
function hasUnnamedEvent({ history, events, keys, starts }: Snapshot): boolean {
  const { active, wait, prioritized, delayed } = keys;
  const named = latest([starts[0]?.at, events.completed, events.failed, events.paused, events.resumed]);
  const isAlone = active.count === 1 && wait.count + prioritized.count + delayed.count === 0;
  return history === undefined && isAlone && (events.newest ?? -Infinity) > named + SECOND;
}

function toScore(text: string): number {
  return Number(text.replace('inf', 'Infinity'));
}

/** Few jobs are ever moved, so a first run probably became ready when it was due. Bull has only its hashes to go by. */
function readySince(job: Job, readyBy: number, events: Snapshot['events']): number {
  const wasRequeued = job.promotion || job.processedOn || job.attempts || job.isParent || (job.delay && job.queuedAt);
  if (wasRequeued && events.oldest !== undefined) return readyBy;
  return Math.min(readyBy, job.processedOn ?? originalDueTime(job) ?? readyBy);
}

/** When a job in `delayed` began to wait. It can be added with a due time that has already passed. */
function dueSince(job: Job, events: Snapshot['events']): number {
  const delayedAt = job.queuedAt ?? min([events.oldest, job.processedOn ?? job.timestamp], (time) => time);
  return latest([dueTime(job), delayedAt]);
}

function toScheduler(
  { id, score, job, every, ic, limit = Infinity, endDate }: Snapshot['schedulers'][number],
  snapshot: Snapshot,
  { now, keys }: Pick<QueueFacts, 'now' | 'keys'>,
): Scheduler {
  const { wait, paused, prioritized, active, delayed } = snapshot.keys;
  const isFullySampled = [wait, paused, prioritized, active].every(({ truncated }) => !truncated);
  const sampled = pendingJobs({ keys }).map((other) => other.id);
  let isLost: boolean;
  if (job.score !== undefined) isLost = job.missing === true;
  // The id of a legacy repeatable job contains an MD5 hash, so only its time can be matched.
  else if (ic === undefined)
    isLost =
      isFullySampled &&
      !delayed.truncated &&
      active.count === 0 &&
      !sampled.some((other) => other.endsWith(`:${score}`));
  else
    isLost =
      job.missing === true || job.finishedOn !== undefined || (isFullySampled && !sampled.includes(toBytes(job.id)));
  return {
    id: toBytes(id),
    score: toScore(score),
    every,
    hasNextJob: !isLost,
    hasEnded: (ic ?? 0) >= limit || (endDate ?? Infinity) <= now,
    // Legacy entries don’t store their limit, and a cron pattern may have no run left before its end date.
    mayHaveEnded: ic === undefined || (!!endDate && !every),
    leftoverKey: job.missing ? undefined : toBytes(`${snapshot.queue}:${job.id}`),
  };
}
