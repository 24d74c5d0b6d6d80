/** Rules about settings that stop workers from taking jobs. */
import { formatDuration, SECOND } from '#lib/time.ts';
import { REACTION_TIME, readyJobs, readySince, SAME_SCRIPT, type Facts, type Finding } from './facts.ts';
import { describeLastStart, describeLoad, jobs, jobsAre, since } from './phrases.ts';

const KEEPING_UP = 5 * SECOND;
const PAUSE_LESSON = '/field-notes/#queue-is-paused';
const RATE_LESSON = '/field-notes/#rate-limit-429';

export function paused(facts: Facts): Finding | undefined {
  const { meta, bullPaused, events } = facts;
  if (meta.paused === undefined && !bullPaused) return undefined;
  return {
    severity: 'problem',
    title: 'The queue is paused.',
    evidence: [
      `${bullPaused ? 'Bull’s `meta-paused` key exists' : 'The `meta` hash has a `paused` field'}, so workers take no new jobs.`,
      events.paused !== undefined && `The queue was paused ${since(events.paused, facts)} before the snapshot.`,
      describeLoad(facts),
      !facts.hasRecentWorker && 'There is also no recent sign of a worker.',
    ],
    fix: 'Call `queue.resume()`. The pause is stored in Redis, so restarting workers doesn’t clear it.',
    lesson: PAUSE_LESSON,
  };
}

export function leftInPaused({ keys }: Facts): Finding | undefined {
  if (keys.paused.count === 0) return undefined;
  return {
    severity: 'problem',
    title: 'Jobs were left behind by an earlier pause.',
    evidence: [
      `${jobsAre(keys.paused.count)} in the \`paused\` list, which workers don’t read, although the queue isn’t paused.`,
    ],
    fix: 'Call `queue.resume()` from BullMQ 6, which merges that list into `wait`.',
    lesson: PAUSE_LESSON,
  };
}

export function manualRateLimit(facts: Facts): Finding | undefined {
  const { limiterTtl = 0 } = facts;
  if (!isManualLimit(facts) || limiterTtl <= 0) return undefined;
  return {
    severity: facts.runnable > 0 && facts.keys.active.count === 0 ? 'problem' : 'note',
    title: 'The queue is rate-limited by a call to `rateLimit()`.',
    evidence: [
      `The \`limiter\` key holds the value that \`rateLimit()\` writes, and expires in ${formatDuration(limiterTtl, 'coarse')}.`,
      describeLoad(facts),
      facts.meta.max === undefined && 'Only workers with a `limiter` option obey this limit.',
    ],
    fix: 'Wait for the limit to expire, or call `queue.removeRateLimitKey()`. Check that you pass `rateLimit()` a duration in milliseconds.',
    lesson: RATE_LESSON,
  };
}

export function globalRateLimit(facts: Facts): Finding | undefined {
  const { max, duration = 0 } = facts.meta;
  if (!isCounting(facts) || max === undefined || Number(facts.limiterCount) < max) return undefined;
  return {
    severity: 'problem',
    title: 'The queue has reached its global rate limit.',
    evidence: [
      `The limit is ${jobs(max)} every ${formatDuration(duration, 'coarse')}.`,
      describeCounter(facts),
      describeLoad(facts),
    ],
    fix: 'If the limit is too low, raise it with `queue.setGlobalRateLimit()` or call `queue.removeGlobalRateLimit()`. A worker’s own `limiter` must have the same duration. Adding workers won’t help.',
    lesson: RATE_LESSON,
  };
}

export function workerRateLimit(facts: Facts): Finding | undefined {
  if (!isCounting(facts) || facts.meta.max !== undefined) return undefined;
  const isStuck = facts.stuckFor >= REACTION_TIME;
  const isIdle = facts.keys.active.count === 0;
  const hasFreeSlot = isIdle || (isStuck && facts.lastFinish > facts.lastStart);
  if (!hasFreeSlot && !wasSlotLeftEmpty(facts)) return undefined;
  // A BullMQ worker takes its next job in the script that finishes the last one, unless something forbids it.
  const wasPassedOver = facts.hasMeta && facts.ready > 0 && facts.runnableSince < (facts.events.completed ?? 0);
  const isLikely = isStuck || wasPassedOver;
  const severity = hasFreeSlot ? 'problem' : 'warning';
  return {
    severity: isLikely ? severity : 'note',
    title: `The workers’ rate limit ${isLikely ? 'is probably' : 'may be'} holding jobs back.`,
    evidence: [
      describeCounter(facts),
      describeLoad(facts),
      `Redis doesn’t store the workers’ \`limiter.max\`. If yours is above ${facts.limiterCount}, the workers are busy or have stopped.`,
    ],
    fix: 'Wait for the counter to reset, or raise `limiter.max` on every worker. All workers share the counter, so adding more won’t help.',
    lesson: RATE_LESSON,
  };
}

export function concurrencyReached(facts: Facts): Finding | undefined {
  const { concurrency = Infinity } = facts.meta;
  if (facts.runnable === 0 || facts.keys.active.count < concurrency) return undefined;
  if (isKeepingUp(facts)) return undefined;
  return {
    severity: 'problem',
    title: 'The queue has reached its global concurrency limit.',
    evidence: [
      `Only ${jobs(concurrency)} can be active at a time across all workers.`,
      describeLoad(facts),
      describeLastStart(facts),
      facts.stuckFor >= REACTION_TIME &&
        'If a worker has just died, its jobs count towards the limit until they are requeued.',
    ],
    fix: 'If the limit is too low, raise it with `queue.setGlobalConcurrency()` or call `queue.removeGlobalConcurrency()`. Adding workers won’t help.',
    lesson: '/field-notes/#one-at-a-time',
  };
}

/** The caveat for a queue whose workers are active while their limiter is counting. */
export function describePossibleLimit(facts: Facts): string | false {
  return (
    isCounting(facts) &&
    facts.meta.max === undefined &&
    `${describeCounter(facts)} If that count reaches your \`limiter.max\`, the rate limit holds jobs back until then.`
  );
}

/** Whether no job started when the last one completed, although jobs were ready. */
function wasSlotLeftEmpty({
  events: { completed = 0, resumed = 0 },
  now,
  ready,
  runnableSince,
  lastFinish,
  starts,
}: Facts): boolean {
  const couldStart = ready > 0 && Math.max(runnableSince, resumed) < completed;
  const wasRefilled = starts.some(({ at }) => Math.abs(at - completed) <= SAME_SCRIPT);
  return couldStart && !wasRefilled && completed === lastFinish && now - completed > SAME_SCRIPT;
}

/** Whether jobs are finishing, and the few that are waiting have only just arrived. */
function isKeepingUp(facts: Facts): boolean {
  const finished = facts.starts.filter(({ ended }) => ended && facts.now - ended.at < KEEPING_UP).length;
  return facts.runnable <= finished && readyJobs(facts).every((job) => facts.now - readySince(job, facts) < KEEPING_UP);
}

function isManualLimit({ limiterCount }: Facts): boolean {
  return Number(limiterCount) >= Number.MAX_SAFE_INTEGER;
}

/** Whether a limiter is counting starts while jobs wait. */
function isCounting(facts: Facts): boolean {
  return facts.runnable > 0 && facts.limiterCount !== undefined && (facts.limiterTtl ?? 0) > 0 && !isManualLimit(facts);
}

function describeCounter({ limiterCount, limiterTtl = 0 }: Facts): string {
  return `The \`limiter\` key has counted ${jobs(Number(limiterCount))} and resets in ${formatDuration(limiterTtl, 'coarse')}.`;
}
