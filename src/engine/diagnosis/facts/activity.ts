/** Works out what a queue has been doing from a snapshot’s sample of events. */
import { cumsum, max, mean, min } from 'd3-array';
import { MINUTE } from '#lib/time.ts';
import type { Snapshot, SnapshotJob } from '../snapshot/schema.ts';
import { countEvents, decodeEvents, filterEvents, FINISHES, STARTS, type QueueEvent } from './events.ts';
import { dueTime, latest, readyJobs } from './jobs.ts';
import type { Activity, Job, QueueFacts, Start, Wait } from './types.ts';
import { findLongestWaits, readLateStart } from './waits.ts';

export function deriveActivity(snapshot: Snapshot, queue: QueueFacts, toJob: (job: SnapshotJob) => Job): Activity {
  const { now, keys } = queue;
  const { events, waits, duplicate, deduplicated, stalledCheckTtl = -2 } = snapshot;
  const history = snapshot.history === undefined ? undefined : decodeEvents(snapshot.history);
  // Events use the server’s clock, so they take precedence over the times that workers write.
  const hasAllOutcomes = snapshot.starts.length > 0;
  const starts = hasAllOutcomes
    ? snapshot.starts.map((start) => ({ ...start, job: toJob(start.job) }))
    : storedStarts(queue, events);
  const lastStart = starts[0]?.at ?? -Infinity;
  const lastFinish = latest([events.completed, events.failed, ...starts.map(({ ended }) => ended?.at)]);
  const runs = starts.flatMap(({ at, ended }) => (ended?.outcome === 'completed' ? [ended.at - at] : []));

  const ready = readyJobs(queue);
  const due = keys.delayed.jobs.filter((job) => dueTime(job) >= 0 && dueTime(job) <= now);
  const readyTimes = [...ready, ...due].map(({ readyAt = now }) => readyAt);
  const longestWait = now - Math.min(now, ...readyTimes);
  const longestOf = (bound: keyof Wait): number => max([...ready, ...due], ({ wait }) => wait?.[bound]) ?? 0;
  const runnableSince = Math.min(
    now,
    ...ready.map((job) => queuedBy(job, events) ?? now),
    ...due.map((job) => job.readyAt!),
  );
  const hasStalledCheck = stalledCheckTtl >= 0;
  const { delayed } = snapshot.keys;
  return {
    events,
    history,
    recent: snapshot.recent,
    starts,
    waits: waits?.count
      ? {
          ...waits,
          plain: waits.plain && readLateStart(waits.plain, snapshot),
          other: waits.other && { ...waits.other, job: toJob(waits.other.job) },
        }
      : findLongestWaits(starts, events),
    lateStarts: (snapshot.lateStarts ?? []).map((start) => readLateStart(start, snapshot)),
    lastStart,
    lastFinish,
    outcomes: outcomesOf(starts, keys.delayed.jobs, hasAllOutcomes ? history : undefined),
    hasAllOutcomes,
    trend: history && trendOf(history, queue.ready, now - latest(readyTimes) > longestWait / 2),
    longestRun: max([events.longestRun, ...runs], (run) => run),
    meanRun: events.meanRun ?? mean(runs),
    typicalRun: min([events.meanRun, runs.toSorted((a, b) => a - b)[(runs.length - 1) >> 1]], (run) => run),
    duplicate: duplicate && { at: duplicate.at, job: toJob(duplicate.job) },
    deduplicated: deduplicated && { ...deduplicated, job: toJob(deduplicated.job) },
    priorities: snapshot.priorities.map((tier) => ({ ...tier, job: toJob(tier.job) })),
    longestWait,
    knownWait: { least: longestOf('least'), most: longestOf('most') },
    runnableSince,
    stuckFor: now - latest([runnableSince, lastStart, lastFinish, events.resumed]),
    hasMarker: snapshot.hasMarker,
    hasStalledCheck,
    hasRecentWorker: hasStalledCheck || queue.hasLock || now - Math.max(lastStart, lastFinish) < MINUTE,
    isBull: !snapshot.hasMeta && events.newest === undefined,
    hasAllSchedulers: !snapshot.schedulersTruncated,
    hasLastDueTime: !delayed.truncated || delayed.last !== undefined,
  };
}

/** The latest time at which a job can have entered its key. Bull has no events, so its times are estimates. */
function queuedBy(job: Omit<Job, 'score'>, events: Snapshot['events']): number | undefined {
  return job.queuedAt ?? events.oldest ?? job.processedOn ?? (job.timestamp && job.timestamp + (job.delay ?? 0));
}

/** Rebuilds the latest starts from job hashes, for Bull or after a bulk add has filled the sample of events. */
function storedStarts({ keys }: QueueFacts, events: Snapshot['events']): Start[] {
  const { active, completed, failed, delayed, wait } = keys;
  // Before this time, one kind of outcome may be missing from the samples.
  const from = latest([
    ...[completed, failed].map(({ count, jobs }) => (count > jobs.length ? jobs.at(-1)?.finishedOn : undefined)),
    completed.count === 0 ? events.oldest : undefined,
  ]);
  return [
    ...startsOf(active.jobs),
    ...startsOf(completed.jobs, 'completed'),
    ...startsOf(failed.jobs, 'failed'),
    ...startsOf([...delayed.jobs, ...wait.jobs], 'requeued'),
  ]
    .filter(({ ended }) => !ended || ended.at >= from)
    .toSorted((a, b) => b.at - a.at);
}

function outcomesOf(starts: readonly Start[], delayed: readonly Job[], history: Activity['history']): QueueEvent[] {
  const ends = starts.flatMap(({ ended }) => ended ?? []).toSorted((a, b) => b.at - a.at);
  // Postponing a job emits the same events as a retry, but doesn’t count as an attempt. A stall does in BullMQ 4.
  const requeued = starts.filter(({ ended }) => ended?.outcome === 'requeued').map(({ job }) => job);
  const hasRetries = (requeued.length > 0 ? requeued : delayed).some(
    ({ attempts = 0, stalls = 0, finishedOn }) => attempts - stalls > (finishedOn ? 1 : 0),
  );
  const events = history ?? ends.map(({ outcome }) => outcome);
  return hasRetries ? filterEvents(events, ...FINISHES, 'requeued', 'recovered') : filterEvents(events, ...FINISHES);
}

/** Compares arrivals with starts. Growth must show in both halves of the history, so that one batch doesn’t count. */
function trendOf(history: readonly QueueEvent[], ready: number, haveArrivalsStopped: boolean): Activity['trend'] {
  const starts = history.flatMap((event, index) => (STARTS.includes(event) ? index + 1 : []));
  if (starts.length < 2) return haveArrivalsStopped ? 'shrinking' : undefined;
  const middle = starts[Math.floor(starts.length / 2) - 1];
  const [newer, older] = [history.slice(0, middle), history.slice(middle, starts.at(-1))].map(
    (half) => countEvents(half, 'ready') / countEvents(half, ...STARTS),
  );
  // Regular batches can fall in both halves, but undoing the events shows that the queue emptied between them.
  const growth = cumsum(
    history.slice(0, middle),
    (event) => Number(event === 'ready') - Number(STARTS.includes(event)),
  );
  if (newer! > 1.05 && older! > 1.05 && growth.every((added) => added < ready)) return 'growing';
  return newer! < 0.75 ? 'shrinking' : 'steady';
}

function startsOf(jobs: readonly Job[], outcome?: NonNullable<Start['ended']>['outcome']): Start[] {
  return jobs.flatMap((job) =>
    job.processedOn
      ? [{ at: job.processedOn, job, ended: outcome && { at: job.finishedOn ?? job.processedOn, outcome } }]
      : [],
  );
}
