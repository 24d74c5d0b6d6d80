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
  /** Whether the fix already sends the reader to their logs. */
  readonly asksForLogs?: boolean;
}

const POSSIBLE_LIMIT = 'A rate limit or an outage may have';
const LIMIT_IN_USE = 'The `limiter` key shows that a rate limit is in use, but not whether it was reached then.';
const LARGE_BATCH = 'A long wait is normal behind a large batch';

export const CHECK_WORKERS =
  'Check in your logs whether the workers were stopped, paused, rate-limited or busy at that time. During a deploy, start the new workers before you stop the old ones.';

/** Whether no job started for a minute or half of this wait, and for longer than slow jobs explain. */
export const hadStartsStopped = ({ least, longestGap = 0 }: LateStart, { activity }: ObservedQueue): boolean =>
  longestGap >= Math.min(LONG_WAIT, least / 2) && !isPromptWait(longestGap, activity.typicalRun);

/** Whether no job started for longer than slow jobs explain, and the gap didn’t end when a running job finished. */
const hasIdleGap = ({ longestGap = 0, runBefore }: LateStart, { activity }: ObservedQueue): boolean =>
  !runBefore && !isPromptWait(longestGap, activity.typicalRun);

/** This goes by the wait’s upper bound, because the lower one is often just how far back the events go. */
const isMostlyUnseen = ({ most, seenFor }: LateStart): boolean => seenFor !== undefined && seenFor < most / 2;

const describeExpectedWait = (condition = ''): string =>
  `If the queue’s traffic reaches the limit${condition}, this wait is expected, and adding workers won’t help.`;

/** Whether a period, in Unix ms, ended before the job started and covers half of its wait. */
const coversHalf = ({ at, least }: LateStart, from: number, to: number): boolean =>
  to <= at && to - Math.max(from, at - least) >= least / 2;

/** Names the first cause that fits. docs/using/diagnosis.md gives the conditions. */
export function explainWait(start: LateStart, queue: ObservedQueue): Explanation {
  const explanation =
    explainPause(start, queue) ??
    explainLongJob(start, queue) ??
    explainUncheckedLimit(start, queue) ??
    explainGap(start, queue) ??
    explainGlobalLimit(start, queue) ??
    withConcurrency(explainOtherStarts(start, queue), start, queue);
  return withUnseenPart(withUncheckedLimit(explanation, start, queue), start);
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
    asksForLogs: true,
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
  !!limiter && now + (limiter.ttl ?? 0) - activity.lastStart >= 0.9 * longestGap;

/** The script can’t check a worker’s `limiter` or a pause after a 429, and earlier scripts checked no limit. */
const hasUncheckedLimit = ({ limitedFor }: LateStart, queue: ObservedQueue): boolean =>
  !!queue.limiter && (!queue.rateLimit || limitedFor === undefined || isManualLimit(queue));

/** An unchecked limit excuses an idle gap only if its window fits. */
function explainUncheckedLimit(start: LateStart, queue: ObservedQueue): Explanation | undefined {
  const { longestGap = 0 } = start;
  if (!hasUncheckedLimit(start, queue) || !hasIdleGap(start, queue) || !fitsWindow(start, queue)) return undefined;
  return {
    heldBackBy: POSSIBLE_LIMIT,
    cause: `For ${duration(longestGap)} of that wait, no job started. ${LIMIT_IN_USE}`,
    fix: `${describeExpectedWait()} ${CHECK_WORKERS}`,
    asksForLogs: true,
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

function explainOtherStarts(start: LateStart, queue: ObservedQueue): Explanation {
  const { promotion, priority, longestGap, otherStarts = 0, overtakers } = start;
  if (overtakers && overtakers >= otherStarts / 2)
    return {
      cause: `${priority ? `It has priority ${priority}, and more urgent` : 'Newer'} jobs overtook it. At least ${quantity(overtakers, 'job')} joined the line after it and started before it.`,
      fix: 'If such jobs must not wait this long, add workers or give them their own queue.',
      lesson: LESSONS.starvation,
    };
  const wasInTurn = !!promotion && overtakers !== undefined;
  const batch = {
    cause: 'The snapshot doesn’t show what the workers did meanwhile.',
    fix: `${LARGE_BATCH}. If there wasn’t one, check in your logs whether the workers were stopped, rate-limited or busy when the job became ready.`,
    asksForLogs: true,
    lesson: wasInTurn ? LESSONS.promotedOrder : LESSONS.backlog,
  };
  if (longestGap === undefined || (promotion && !wasInTurn)) return batch;
  const order = wasInTurn ? ' A job that comes due joins the back of the line.' : '';
  if (!hasIdleGap(start, queue))
    return { ...batch, cause: `As far back as the events go, workers kept starting other jobs meanwhile.${order}` };
  return {
    ...batch,
    cause: `Workers started other jobs meanwhile, with gaps of up to ${duration(longestGap)}.${order}`,
    fix: `${LARGE_BATCH}, but a batch doesn’t explain the gaps. Check in your logs whether the workers were stopped, paused, rate-limited or busy during them.`,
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

/** A limit that doesn’t excuse the wait is only evidence, so it changes neither the title nor the severity. */
function withUncheckedLimit(explanation: Explanation, start: LateStart, queue: ObservedQueue): Explanation {
  if (explanation.heldBackBy || !hasUncheckedLimit(start, queue)) return explanation;
  const { longestGap, runBefore } = start;
  const withEvidence = { ...explanation, cause: `${explanation.cause} ${LIMIT_IN_USE}` };
  // A part of the wait that wasn’t seen could hide an outage.
  if (!explanation.asksForLogs || runBefore || longestGap === undefined || isMostlyUnseen(start)) return withEvidence;
  const window = hasIdleGap(start, queue) ? `, and its window is at least ${duration(longestGap)}` : '';
  return { ...withEvidence, fix: `${describeExpectedWait(window)} ${explanation.fix}` };
}

/** If the events cover less than half of a wait, what they show is only a possible cause of the rest. */
function withUnseenPart(explanation: Explanation, start: LateStart): Explanation {
  if (!isMostlyUnseen(start)) return explanation;
  const { cause, fix, heldBackBy, asksForLogs } = explanation;
  return {
    ...explanation,
    ...(heldBackBy && { heldBackBy: POSSIBLE_LIMIT }),
    cause: `The events cover only the last ${duration(start.seenFor!)} of that wait. ${cause}`,
    fix: asksForLogs
      ? fix
      : `For the rest of the wait, check in your logs whether the workers were stopped or paused. If they weren’t, the whole wait may have had the same cause. ${fix}`,
  };
}
