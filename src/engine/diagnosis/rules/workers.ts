/** Rules about workers that are missing, or whose clocks are wrong. */
import { SECOND } from '#lib/time.ts';
import { MAX_PROMOTED } from '#engine/queue/index.ts';
import { findBlockers } from '../facts/blockers.ts';
import { countStreak, filterEvents } from '../facts/events.ts';
import { dueTime, latest, readyJobs } from '../facts/jobs.ts';
import type { ObservedQueue, QueueFacts } from '../facts/types.ts';
import { REACTION_TIME, waitOf } from '../facts/waits.ts';
import { duration, jobsAre, names } from '../format.ts';
import { LESSONS } from '../lessons.ts';
import {
  CONFIRM,
  describeLastStart,
  describeLoad,
  describeOtherQueues,
  describeOverdue,
  describeStalledCheck,
  describeWait,
} from './evidence.ts';
import type { Finding } from './finding.ts';
import { LONG_WAIT, PROMPT_WAIT } from './waiting.ts';

/** An idle worker looks for jobs at least this often by default. */
const LONGEST_BLOCK = 10 * SECOND;
/** Far more than synchronised clocks differ by, or than a command takes to reach Redis. */
const MAX_SKEW = 5 * SECOND;
const SYNCHRONISE_CLOCKS =
  'Check the clocks of the producers, the workers and the Redis server, and synchronise them with NTP.';
const START_WORKER =
  'Check that a worker is running, isn’t paused, and uses the same server, database, prefix and queue name.';

export function noWorker(queue: QueueFacts): Finding | undefined {
  const { ready, activity } = queue;
  const severity = rateInactivity(queue);
  if (!severity) return undefined;
  const common = [
    describeStalledCheck(queue),
    describeOtherQueues(queue),
    !!activity && severity === 'note' && 'Short gaps are normal if a worker polls with `getNextJob()`.',
    !!activity && severity !== 'problem' && CONFIRM,
  ];
  if (ready === 0) {
    return {
      id: 'not-promoted',
      severity,
      value: 'None has taken the due jobs',
      title: 'Delayed jobs are overdue, and no worker has promoted them.',
      evidence: [
        describeOverdue(queue),
        'A due job stays in `delayed` until a worker asks for its next job.',
        ...common,
      ],
      fix: `${START_WORKER} If so, compare its clock with the server’s.`,
      lesson: LESSONS.overdue,
    };
  }
  return {
    severity,
    value: 'None has taken the waiting jobs',
    title:
      severity === 'problem' ? 'No worker is taking jobs from this queue.' : 'Jobs are waiting, but none is active.',
    evidence: [
      describeLoad(queue) ||
        'A free worker normally takes a waiting job immediately. If you get the same result again, either no worker is running or something is holding the workers back.',
      describeWait(queue),
      describeOverdue(queue),
      !!activity?.hasMarker && 'The wake-up marker is still set, and an idle worker would have taken it immediately.',
      describeLastStart(queue),
      ...common,
    ],
    fix: START_WORKER,
    lesson: LESSONS.noWorker,
  };
}

/** How serious it is that jobs are runnable while none is active. */
function rateInactivity(queue: QueueFacts): Finding['severity'] | undefined {
  const { keys, ready, runnable, limiter, activity } = queue;
  const isBlocked = Object.values(findBlockers(queue)).includes(true);
  if (runnable === 0 || !keys.active.isExact || keys.active.count > 0 || isBlocked) return undefined;
  if (!activity) return 'warning';
  const { hasRecentWorker, hasStalledCheck, hasMarker, isBull, stuckFor, longestWait, starts, events } = activity;
  // A worker that obeys its own rate limit may leave no sign of itself, but Bull’s would move the jobs to `delayed`.
  if (limiter && !queue.rateLimit) return isBull && !hasRecentWorker ? 'warning' : undefined;
  if (!hasRecentWorker && (ready > 0 || stuckFor >= REACTION_TIME)) return 'problem';
  // Code that polls for jobs leaves regular gaps, in which jobs wait about as long as earlier ones did.
  if (stuckFor >= REACTION_TIME && stuckFor <= (events.longestGap ?? 0) && longestWait < LONG_WAIT) {
    const usualWait = latest(starts.map((start) => (start.job.queuedAt ? waitOf(start, events)?.least : 0)));
    return longestWait <= Math.max(PROMPT_WAIT, 1.5 * usualWait) ? 'note' : 'warning';
  }
  if (stuckFor > LONGEST_BLOCK + REACTION_TIME) return 'problem';
  if (stuckFor >= REACTION_TIME) return hasStalledCheck ? 'warning' : 'problem';
  // A missing marker means that a worker has just been woken.
  return ready > 0 && (hasMarker || isBull) ? 'note' : undefined;
}

export function leftDelayed(queue: ObservedQueue): Finding | undefined {
  const due = queue.runnable - queue.ready;
  const head = queue.keys.delayed.jobs.find((job) => dueTime(job) >= 0);
  if (!head || due === 0 || due > MAX_PROMOTED) return undefined;
  const expectedBy = Math.max(dueTime(head) + LONGEST_BLOCK, head.readyAt!);
  if (queue.activity.starts.filter(({ at }) => at > expectedBy).length < 2) return undefined;
  return {
    severity: 'problem',
    title: 'Workers are taking jobs but leaving overdue ones delayed.',
    evidence: [
      describeOverdue(queue),
      describeLastStart(queue),
      'Each worker uses its own clock to decide which jobs are due.',
    ],
    fix: 'Check whether the workers’ clocks are behind the server’s. On BullMQ 1, run a `QueueScheduler`.',
    lesson: LESSONS.clockSkew,
  };
}

export function clockSkew(queue: ObservedQueue): Finding | undefined {
  const { now, keys, activity } = queue;
  // `processedOn` is the worker’s time for a job’s latest start, and the event is the server’s.
  const skewed = activity.starts
    .filter((start, index, all) => all.findIndex(({ job }) => job.id === start.job.id) === index)
    .map(({ at, job }) => ({ job, skew: (job.processedOn ?? at) - at }))
    .filter(({ skew }) => Math.abs(skew) > MAX_SKEW);
  // A timestamp in the past may be deliberate, but one in the future can’t be.
  const early = [...readyJobs(queue), ...keys.delayed.jobs, ...activity.starts.map(({ job }) => job)]
    .map((job) => ({ job, skew: (job.timestamp ?? 0) - (job.queuedAt ?? now) }))
    .filter(({ skew }) => skew > MAX_SKEW);
  const [owner, found] = skewed.length > 1 ? ['worker', skewed] : ['producer', early];
  if (found.length < 2 || queue.lookup?.errors.some(({ command }) => command === 'TIME')) return undefined;
  const { skew } = found[0]!;
  return {
    severity: 'warning',
    title: `A ${owner}’s clock is about ${duration(Math.abs(skew))} ${skew > 0 ? 'ahead of' : 'behind'} the server’s.`,
    value: `Clocks differ by ${duration(Math.abs(skew))}`,
    evidence: [
      `The times that it recorded for ${names(found.map(({ job }) => job))} disagree with Redis’s own.`,
      'Producers set due times and workers check them, so delayed jobs run early or late if their clocks differ.',
    ],
    fix: SYNCHRONISE_CLOCKS,
    lesson: LESSONS.clockSkew,
  };
}

export function earlyJobs({ activity: { history = [] } }: ObservedQueue): Finding | undefined {
  const streak = countStreak(filterEvents(history, 'promoted', 'promoted-early'), 'promoted-early');
  if (streak < 3) return undefined;
  return {
    severity: 'note',
    title: 'Delayed jobs are being released before they are due.',
    value: `The last ${streak} delayed jobs were released early`,
    evidence: [
      `By the server’s clock, the last ${streak} jobs to leave \`delayed\` did so more than 5 seconds early.`,
      'This is expected if your code calls `job.promote()`. Otherwise, a worker’s clock is ahead or a producer’s is behind.',
    ],
    fix: SYNCHRONISE_CLOCKS,
    lesson: LESSONS.clockSkew,
  };
}

export function noRecentWorker(queue: ObservedQueue): Finding | undefined {
  if (queue.activity.hasRecentWorker) return undefined;
  const { count } = queue.keys.delayed;
  return {
    severity: 'note',
    title: 'There is no recent sign of a worker.',
    evidence: [
      describeLoad(queue),
      count > 0 && `${jobsAre(count)} delayed and will need a worker when due.`,
      describeStalledCheck(queue),
      'A live worker can also miss one check, or turn the checks off with `skipStalledCheck`.',
    ],
    fix: START_WORKER,
    lesson: LESSONS.noWorker,
  };
}
