/** Jobs that started late. They are no longer waiting by then, so no rule about waiting jobs sees them. */
import { quantity } from '#lib/words.ts';
import { bySeverity } from '../diagnosis.ts';
import type { LateStart, ObservedQueue } from '../facts/types.ts';
import { originalDueTime } from '../facts/waits.ts';
import { duration, formatWait, isExactWait, jobCode } from '../format.ts';
import { LESSONS } from '../lessons.ts';
import type { Finding } from './finding.ts';
import { isLongWait, isPromptWait, LONG_WAIT, PROMPT_WAIT } from './waiting.ts';

type Explanation = Readonly<Record<'cause' | 'fix' | 'lesson', string>>;

const CHECK_WORKERS =
  'Check in your logs whether the workers were stopped, paused, rate-limited or busy at that time. During a deploy, start the new workers before you stop the old ones.';

export function startedLate(queue: ObservedQueue): Finding | undefined {
  const findings = [delayedJobsStartedLate(queue), plainJobsStartedLate(queue), mayHaveStartedLate(queue)];
  return findings.filter((finding) => finding !== undefined).toSorted(bySeverity)[0];
}

/** A title leaves the upper bound to the evidence. */
const shortWait = (start: LateStart): string => `${isExactWait(start) ? '' : 'at least '}${duration(start.least)}`;

function delayedJobsStartedLate(queue: ObservedQueue): Finding | undefined {
  const { lateStarts, typicalRun } = queue.activity;
  const late = lateStarts.filter(({ least }) => least > PROMPT_WAIT);
  const [worst] = late;
  if (!worst) return undefined;
  const jobCount = new Set(late.map(({ id }) => id)).size;
  // Slow jobs make a longer wait normal, but not a gap that no running job explains.
  const isVeryLate = ({ least, longestGap = 0, runBefore }: LateStart): boolean =>
    (longestGap > LONG_WAIT && !runBefore) || isLongWait(queue, least, typicalRun);
  return {
    severity: late.some(isVeryLate) ? 'warning' : 'note',
    title:
      jobCount > 1 && isExactWait(worst)
        ? `Delayed jobs started up to ${shortWait(worst)} late.`
        : `A delayed job started ${shortWait(worst)} late.`,
    value: `A recent job started ${formatWait(worst)} late`,
    ...describe(worst, queue, [
      `Job ${jobCode(worst.id)} started ${formatWait(worst)} after its due time, ${duration(queue.now - worst.at)} before the snapshot.`,
      jobCount > 1 && `At least ${jobCount} delayed jobs started more than ${duration(PROMPT_WAIT)} late.`,
    ]),
  };
}

function plainJobsStartedLate(queue: ObservedQueue): Finding | undefined {
  const { now, limiter, runnable, activity } = queue;
  const { plain } = activity.waits;
  if (!plain) return undefined;
  const isLong = isLongWait(queue, plain.least, activity.typicalRun);
  // A rate limit can only explain a gap like the one that it would cause now.
  const isLimited = !!limiter && now + (limiter.ttl ?? 0) - activity.lastStart >= (plain.longestGap ?? 0) / 2;
  const hadStopped = hadStartsStopped(plain, queue);
  if (!isLong && (!hadStopped || isLimited)) return undefined;
  return {
    // A rate limit that still holds jobs back has a finding of its own, which should lead.
    severity: isLong && hadStopped && !(isLimited && runnable > 0) ? 'warning' : 'note',
    title: `A job waited ${shortWait(plain)} before it started.`,
    value: `A recent job waited ${formatWait(plain)}`,
    ...describe(plain, queue, [
      `Job ${jobCode(plain.id)} had the longest wait in the sample, ${formatWait(plain)}, and started ${duration(now - plain.at)} before the snapshot.`,
    ]),
  };
}

/** Whether no job started for a minute or half of this wait, and for longer than slow jobs explain. */
const hadStartsStopped = ({ least, longestGap = 0 }: LateStart, { activity }: ObservedQueue): boolean =>
  longestGap >= Math.min(LONG_WAIT, least / 2) && !isPromptWait(longestGap, activity.typicalRun);

function describe(
  start: LateStart,
  queue: ObservedQueue,
  [first, ...rest]: readonly [string, ...(string | false)[]],
): Pick<Finding, 'evidence' | 'fix' | 'lesson'> {
  const { cause, ...advice } = explain(start, queue);
  return { evidence: [first, cause, ...rest, queue.runnable === 0 && 'The queue has since caught up.'], ...advice };
}

/** Says what happened during a wait. It names a cause only if that accounts for half of it. */
function explain(start: LateStart, queue: ObservedQueue): Explanation {
  const { at, least, promotion, priority, longestGap, runBefore: run, otherStarts = 0, overtakers } = start;
  const { paused = -Infinity, resumed = -Infinity } = queue.activity.events;
  const coversHalf = (from: number, to: number): boolean => to <= at && to - Math.max(from, at - least) >= least / 2;
  if (coversHalf(paused, resumed))
    return {
      cause: `The queue was paused, and was resumed ${duration(at - resumed)} before that job started.`,
      fix: 'No job starts during a pause, even if it is due. If the pause wasn’t planned, find out what started it.',
      lesson: LESSONS.paused,
    };
  const wasOverdue = !!promotion && coversHalf(-Infinity, promotion.at);
  if (longestGap !== undefined && (longestGap >= least / 2 || hadStartsStopped(start, queue))) {
    const gap = wasOverdue
      ? `It stayed in \`delayed\` for ${duration(promotion.at - at + least)} after it was due, because a job is only promoted when a worker asks for its next one.`
      : `For ${duration(longestGap)} of that wait, no job started.`;
    const lesson = wasOverdue ? LESSONS.overdue : LESSONS.backlog;
    if (!run || !coversHalf(run.from, run.to)) return { cause: gap, fix: CHECK_WORKERS, lesson };
    return {
      cause: `${gap} One did when job ${jobCode(run.id)} finished, after running for ${duration(run.to - run.from)}.`,
      fix: 'Give long jobs their own queue, or add workers, so that one is free for the other jobs.',
      lesson,
    };
  }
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

/** Only a first attempt’s own delay suggests lateness. A retry is later than that by design. */
function mayHaveStartedLate({ activity }: ObservedQueue): Finding | undefined {
  if (!activity.waits.other) return undefined;
  const { job, at, readyFrom } = activity.waits.other;
  const most = at - readyFrom;
  if (most <= PROMPT_WAIT || !job.delay || (job.attempts ?? 0) > (job.finishedOn ? 1 : 0)) return undefined;
  // Any other bound means that the job’s due time was changed.
  if (readyFrom !== originalDueTime(job)) return undefined;
  return {
    severity: 'note',
    title: `A delayed job may have started up to ${duration(most)} late.`,
    value: `A job’s due time is uncertain, so it may have waited up to ${duration(most)}`,
    evidence: [
      `Job ${jobCode(job.id)} started ${duration(most)} after the delay that it was added with had ended.`,
      'It was late unless `changeDelay()` or `moveToDelayed()` postponed it. The event that would show this isn’t in the snapshot.',
    ],
    fix: CHECK_WORKERS,
    lesson: LESSONS.overdue,
  };
}
