/** Says what happened while a job that started late was waiting. */
import { quantity } from '#lib/words.ts';
import { isManualLimit } from '../facts/blockers.ts';
import type { LateStart, ObservedQueue } from '../facts/types.ts';
import { duration, jobCode } from '../format.ts';
import { LESSONS } from '../lessons.ts';
import { describeConcurrency, formatRateLimit, RAISE_CONCURRENCY, RAISE_RATE_LIMIT } from './limits.ts';
import { isPromptWait, LONG_WAIT } from './waiting.ts';

export interface Explanation extends Readonly<Record<'cause' | 'fix' | 'lesson', string>> {
  /** Set if a rate limit was, or may have been, the cause. These words begin the title, before “held jobs back”. */
  readonly heldBackBy?: string;
}

export const CHECK_WORKERS =
  'Check in your logs whether the workers were stopped, paused, rate-limited or busy at that time. During a deploy, start the new workers before you stop the old ones.';

/** Whether no job started for a minute or half of this wait, and for longer than slow jobs explain. */
export const hadStartsStopped = ({ least, longestGap = 0 }: LateStart, { activity }: ObservedQueue): boolean =>
  longestGap >= Math.min(LONG_WAIT, least / 2) && !isPromptWait(longestGap, activity.typicalRun);

/** Whether a period, in Unix ms, ended before the job started and covers half of its wait. */
const coversHalf = ({ at, least }: LateStart, from: number, to: number): boolean =>
  to <= at && to - Math.max(from, at - least) >= least / 2;

/** Names the first cause that fits. docs/using/diagnosis.md gives the conditions. */
export function explainWait(start: LateStart, queue: ObservedQueue): Explanation {
  return (
    explainPause(start, queue) ??
    explainLongJob(start, queue) ??
    explainWorkerLimit(start, queue) ??
    explainGap(start, queue) ??
    explainGlobalLimit(start, queue) ??
    withConcurrency(explainOtherStarts(start), start, queue)
  );
}

function explainPause(start: LateStart, { activity }: ObservedQueue): Explanation | undefined {
  const { paused = -Infinity, resumed = -Infinity } = activity.events;
  if (!coversHalf(start, paused, resumed)) return undefined;
  return {
    cause: `The queue was paused, and was resumed ${duration(start.at - resumed)} before that job started.`,
    fix: 'No job starts during a pause, even if it is due. If the pause wasn’t planned, find out what started it.',
    lesson: LESSONS.paused,
  };
}

function explainGap(start: LateStart, queue: ObservedQueue): Explanation | undefined {
  const { at, least, promotion, longestGap } = start;
  if (longestGap === undefined || (longestGap < least / 2 && !hadStartsStopped(start, queue))) return undefined;
  const wasOverdue = !!promotion && coversHalf(start, -Infinity, promotion.at);
  return {
    cause: wasOverdue
      ? `It stayed in \`delayed\` for ${duration(promotion.at - at + least)} after it was due, because a job is only promoted when a worker asks for its next one.`
      : `For ${duration(longestGap)} of that wait, no job started.`,
    fix: CHECK_WORKERS,
    lesson: wasOverdue ? LESSONS.overdue : LESSONS.backlog,
  };
}

function explainLongJob(start: LateStart, queue: ObservedQueue): Explanation | undefined {
  const { runBefore: run } = start;
  const gap = explainGap(start, queue);
  if (!gap || !run || !coversHalf(start, run.from, run.to)) return undefined;
  const explanation = {
    cause: `${gap.cause} One did when job ${jobCode(run.id)} finished, after running for ${duration(run.to - run.from)}.`,
    fix: 'Give long jobs their own queue, or add workers, so that one is free for the other jobs.',
    lesson: gap.lesson,
  };
  return withConcurrency(explanation, start, queue);
}

/** Whether the rate limit’s counter exists, and would now cause a gap about as long as the one in this wait. */
export const fitsWindow = ({ longestGap = 0 }: LateStart, { now, limiter, activity }: ObservedQueue): boolean =>
  !!limiter && now + (limiter.ttl ?? 0) - activity.lastStart >= longestGap / 2;

/** For a limit that the script couldn’t check: a worker’s `limiter`, a pause after a 429, or any limit in an earlier snapshot. */
function explainWorkerLimit(start: LateStart, queue: ObservedQueue): Explanation | undefined {
  const { rateLimit, activity } = queue;
  const { longestGap = 0, limitedFor } = start;
  if (rateLimit && limitedFor !== undefined && !isManualLimit(queue)) return undefined;
  if (isPromptWait(longestGap, activity.typicalRun) || !fitsWindow(start, queue)) return undefined;
  return {
    heldBackBy: 'A rate limit or an outage may have',
    cause: `For ${duration(longestGap)} of that wait, no job started. The \`limiter\` key shows that a rate limit is in use, but not whether it was reached then.`,
    fix: `If the queue’s traffic reaches the limit, this wait is expected, and adding workers won’t help. ${CHECK_WORKERS}`,
    lesson: LESSONS.rateLimit,
  };
}

function explainGlobalLimit(start: LateStart, { rateLimit }: ObservedQueue): Explanation | undefined {
  const { limitedFor, seenFor = 0 } = start;
  if (!rateLimit || !limitedFor || limitedFor < Math.min(LONG_WAIT, seenFor / 2)) return undefined;
  return {
    heldBackBy: 'The global rate limit',
    cause: `For ${duration(limitedFor)} of that wait, jobs were starting as fast as the limit of ${formatRateLimit(rateLimit)} allows.`,
    fix: RAISE_RATE_LIMIT,
    lesson: LESSONS.rateLimit,
  };
}

function explainOtherStarts(start: LateStart): Explanation {
  const { promotion, priority, longestGap, otherStarts = 0, overtakers } = start;
  if (overtakers && overtakers >= otherStarts / 2)
    return {
      cause: `${priority ? `It has priority ${priority}, and more urgent` : 'Newer'} jobs overtook it. At least ${quantity(overtakers, 'job')} joined the line after it and started before it.`,
      fix: 'If such jobs must not wait this long, add workers or give them their own queue.',
      lesson: LESSONS.starvation,
    };
  const wasInTurn = !!promotion && overtakers !== undefined;
  return {
    cause:
      longestGap === undefined || (promotion && !wasInTurn)
        ? 'The snapshot doesn’t show what the workers did meanwhile.'
        : `As far back as the events go, workers kept starting other jobs meanwhile.${wasInTurn ? ' A job that comes due joins the back of the line.' : ''}`,
    fix: 'A long wait is normal behind a large batch. If there wasn’t one, check in your logs whether the workers were stopped, rate-limited or busy when the job became ready.',
    lesson: wasInTurn ? LESSONS.promotedOrder : LESSONS.backlog,
  };
}

/** If the running jobs filled the global concurrency for half of the wait, more workers wouldn’t have helped. */
function withConcurrency(explanation: Explanation, start: LateStart, queue: ObservedQueue): Explanation {
  const { fullFor, seenFor = 0, runBefore } = start;
  // Earlier scripts don’t count the active jobs, but one is enough to fill a limit of 1.
  const wasFull =
    fullFor === undefined ? queue.concurrency === 1 && !!runBefore : fullFor > 0 && fullFor >= seenFor / 2;
  if (!wasFull) return explanation;
  return {
    cause: `${explanation.cause} The queue had reached its global concurrency limit. ${describeConcurrency(queue)}`,
    fix: RAISE_CONCURRENCY,
    lesson: LESSONS.concurrency,
  };
}
