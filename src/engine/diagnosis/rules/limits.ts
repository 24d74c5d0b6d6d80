/** Rules about settings that stop workers from taking jobs. Their severity depends on the wait that they cause. */
import { quantity } from '#lib/words.ts';
import { REACTION_TIME, SAME_SCRIPT } from '../facts/waits.ts';
import { findBlockers, isManualLimit } from '../facts/blockers.ts';
import { isObserved } from '../facts/jobs.ts';
import type { ObservedQueue, QueueFacts } from '../facts/types.ts';
import { duration, jobsAre } from '../format.ts';
import { LESSONS } from '../lessons.ts';
import { describeLastStart, describeLoad } from './evidence.ts';
import type { Finding } from './finding.ts';
import { describeBacklog, isPrompt, rateWait, WAITING } from './waiting.ts';

const PAUSE_SIGNS = {
  flag: 'The `meta` hash has a `paused` field',
  bull: 'Bull’s `meta-paused` key exists',
  list: 'Jobs are in the `paused` list, where Bull and older BullMQ versions keep them during a pause',
} as const;

const RESUME_BOTH_LISTS =
  'Call `queue.resume()` from BullMQ 6, which merges the `paused` list into `wait`. If both lists hold jobs, an older version loses those in `wait`.';

const UNCONFIRMED_WORKER =
  'The snapshot can’t confirm that a worker is running, because a rate-limited worker takes no jobs and the `stalled-check` key is missing. If another snapshot in 30 seconds says the same, there is probably no worker, unless yours use `skipStalledCheck`.';

export const RAISE_CONCURRENCY =
  'If the limit is too low, raise it with `queue.setGlobalConcurrency()` or call `queue.removeGlobalConcurrency()`. Adding workers won’t help.';

export const RAISE_RATE_LIMIT =
  'If the limit is too low, raise it with `queue.setGlobalRateLimit()` or call `queue.removeGlobalRateLimit()`. Before BullMQ 6.7.15, a worker’s own `limiter` must have the same duration. Adding workers won’t help.';

export const describeConcurrency = ({ concurrency }: QueueFacts): string =>
  `Only ${quantity(concurrency!, 'job')} can be active at a time across all workers.`;

/** Such as “10 jobs every 1 min”. */
export const formatRateLimit = (limit: NonNullable<QueueFacts['rateLimit']>): string =>
  `${quantity(limit.max, 'job')}${limit.duration ? ` every ${duration(limit.duration)}` : ''}`;

export function paused(queue: QueueFacts): Finding | undefined {
  const { pause, now, keys, activity } = queue;
  if (!pause) return undefined;
  const hasBothLists = keys.wait.count > 0 && keys.paused.count > 0 && pause !== 'bull';
  const pausedAt = activity?.events.paused;
  return {
    severity: 'problem',
    title: 'The queue is paused.',
    value: 'The queue is paused',
    evidence: [
      `${PAUSE_SIGNS[pause]}, so workers take no new jobs.`,
      pausedAt !== undefined && `The queue was paused ${duration(now - pausedAt)} before the snapshot.`,
      describeLoad(queue),
      activity?.hasRecentWorker === false && 'There is also no recent sign of a worker.',
    ],
    fix: `${hasBothLists ? RESUME_BOTH_LISTS : 'Call `queue.resume()`. If you are part-way through upgrading to BullMQ 6, use that version.'} The pause is stored in Redis, so restarting workers doesn’t clear it.`,
    lesson: LESSONS.paused,
  };
}

export function leftInPaused({ pause, keys }: QueueFacts): Finding | undefined {
  if (pause !== false || keys.paused.count === 0) return undefined;
  return {
    severity: 'problem',
    title: 'Jobs were left behind by an earlier pause.',
    evidence: [
      `${jobsAre(keys.paused.count)} in the \`paused\` list, which workers don’t read, although the queue isn’t paused.`,
    ],
    fix: RESUME_BOTH_LISTS,
    lesson: LESSONS.paused,
  };
}

export function concurrencyReached(queue: QueueFacts): Finding | undefined {
  if (!findBlockers(queue).concurrency || isEmpty(queue)) return undefined;
  return {
    ...gradeLimit(queue),
    title: 'The queue has reached its global concurrency limit.',
    evidence: [describeConcurrency(queue), ...describeBacklog(queue), describeLastStart(queue)],
    fix: RAISE_CONCURRENCY,
    lesson: LESSONS.concurrency,
  };
}

export function rateLimitReached(queue: QueueFacts): Finding | undefined {
  const { rateLimit, limiter } = queue;
  if (!findBlockers(queue)['rate-limit']) return undefined;
  if (isManualLimit(queue)) {
    return {
      ...gradeRateLimit(queue, limiter?.ttl),
      title: `The queue is rate-limited${limiter?.ttl ? ` for another ${duration(limiter.ttl)}` : ''} by a call to \`rateLimit()\`.`,
      evidence: [
        'The `limiter` key holds the value that `rateLimit()` writes.',
        ...describeBacklog(queue),
        !rateLimit && 'Only workers with a `limiter` option obey this limit.',
      ],
      fix: 'If a service asked for this pause, let it expire. If it keeps happening, lower the global rate limit with `queue.setGlobalRateLimit()`, keeping the same duration. If the queue has no global limit, lower the workers’ `limiter.max` instead. Only if the length of the pause is a mistake, such as a timestamp, call `queue.removeRateLimitKey()`.',
      lesson: LESSONS.rateLimit,
    };
  }
  if (isEmpty(queue)) return undefined;
  return {
    ...gradeRateLimit(queue, limiter?.ttl),
    title: 'The queue has reached its global rate limit.',
    evidence: [`The limit is ${formatRateLimit(rateLimit!)}.`, describeCounter(queue), ...describeBacklog(queue)],
    fix: RAISE_RATE_LIMIT,
    lesson: LESSONS.rateLimit,
  };
}

export function workerRateLimit(queue: QueueFacts): Finding | undefined {
  const { limiter, activity, keys } = queue;
  if (!limiter || findBlockers(queue)['rate-limit'] !== undefined) return undefined;
  // Bull moves the jobs that it holds back to `delayed`.
  const isHeldByBull = !!activity?.isBull && keys.delayed.count > 0;
  const isLikely = isHeldByBull || (isObserved(queue) && isSlotUnused(queue));
  if (activity && !isHeldByBull && (queue.runnable === 0 || (!isLikely && keys.active.count > 0))) return undefined;
  return {
    ...(isLikely ? gradeRateLimit(queue, limiter.ttl) : gradeLimit(queue)),
    ...(isHeldByBull && { isAside: false }),
    title: isLikely
      ? 'The workers’ rate limit is probably holding jobs back.'
      : 'A rate limit is in use and may have been reached.',
    evidence: [
      describeCounter(queue),
      isHeldByBull && `${jobsAre(keys.delayed.count)} in \`delayed\`, which is where Bull holds rate-limited jobs.`,
      ...describeBacklog(queue),
      'Redis doesn’t store the workers’ `limiter.max`. If the count is below yours, the workers are busy or have stopped.',
    ],
    fix: 'Wait for the counter to reset. If the limit is too low, raise `limiter.max` on every worker. All workers share the counter, so adding more won’t help.',
    lesson: LESSONS.rateLimit,
  };
}

/** A limit that only delays jobs briefly is doing its job. */
function gradeLimit(queue: QueueFacts, heldFor = 0): Pick<Finding, 'severity' | 'isAside'> {
  return { severity: rateWait(queue, heldFor), isAside: isPrompt(queue, heldFor) };
}

/** A rate limit that has been reached is the reason for any wait, but it also hides whether the workers are alive. */
function gradeRateLimit(
  queue: QueueFacts,
  heldFor = 0,
): Pick<Finding, 'severity' | 'isAside' | 'supersedes' | 'caveat'> {
  return {
    ...gradeLimit(queue, heldFor),
    supersedes: WAITING,
    ...(queue.activity?.hasRecentWorker === false && { caveat: UNCONFIRMED_WORKER }),
  };
}

/** Whether a worker was free to take a ready job but didn’t. */
function isSlotUnused({ now, ready, keys, activity }: ObservedQueue): boolean {
  const { events, starts, stuckFor, runnableSince, lastStart, lastFinish } = activity;
  if (stuckFor >= REACTION_TIME && (keys.active.count === 0 || lastFinish > lastStart)) return true;
  // A BullMQ worker takes its next job in the script that finishes the last one, unless something forbids it.
  const { completed = 0, resumed = 0 } = events;
  const couldStart = ready > 0 && Math.max(runnableSince, resumed) < completed && completed === lastFinish;
  const wasRefilled = starts.some(({ at }) => Math.abs(at - completed) <= SAME_SCRIPT);
  return couldStart && (keys.active.count === 0 || (!wasRefilled && now - completed > SAME_SCRIPT));
}

function isEmpty({ runnable, activity }: QueueFacts): boolean {
  return activity !== undefined && runnable === 0;
}

function describeCounter({ limiter }: QueueFacts): string {
  const { count, ttl } = limiter!;
  return `The \`limiter\` key ${count ? `has counted ${quantity(count, 'job')}` : 'exists'}${ttl ? ` and resets in ${duration(ttl)}` : ''}.`;
}
