/** Jobs that started late. They are no longer waiting by then, so no rule about waiting jobs sees them. */
import { bySeverity } from '../diagnosis.ts';
import type { LateStart, ObservedQueue } from '../facts/types.ts';
import { findBlockers } from '../facts/blockers.ts';
import { originalDueTime } from '../facts/waits.ts';
import { duration, formatWait, isExactWait, jobCode } from '../format.ts';
import { LESSONS } from '../lessons.ts';
import type { Finding } from './finding.ts';
import { CHECK_WORKERS, explainWait, fitsWindow, hadStartsStopped } from './late-causes.ts';
import { isLongWait, isPromptWait, LONG_WAIT, PROMPT_WAIT } from './waiting.ts';

export function startedLate(queue: ObservedQueue): Finding | undefined {
  const findings = [delayedJobsStartedLate(queue), plainJobsStartedLate(queue), mayHaveStartedLate(queue)];
  return findings.filter((finding) => finding !== undefined).toSorted(bySeverity)[0];
}

/** A title leaves the upper bound to the evidence. */
const shortWait = (start: LateStart): string => `${isExactWait(start) ? '' : 'at least '}${duration(start.least)}`;

function delayedJobsStartedLate(queue: ObservedQueue): Finding | undefined {
  const { lateStarts, typicalRun } = queue.activity;
  const late = lateStarts.filter(({ least }) => least > PROMPT_WAIT);
  // Slow jobs make a longer wait normal, but not a gap that no running job explains.
  const isVeryLate = ({ least, longestGap = 0, runBefore }: LateStart): boolean =>
    (longestGap > LONG_WAIT && !runBefore) || isLongWait(queue, least, typicalRun);
  // A rate limit was chosen, so the waits that it causes are only a note.
  const unplanned = late.filter((start) => !explainWait(start, queue).heldBackBy);
  const isWarning = unplanned.some(isVeryLate);
  const [worst] = isWarning ? unplanned : late;
  if (!worst) return undefined;
  const jobCount = new Set(late.map(({ id }) => id)).size;
  const { heldBackBy } = explainWait(worst, queue);
  return {
    severity: isWarning ? 'warning' : 'note',
    title: heldBackBy
      ? `${heldBackBy} held delayed jobs back, and one started ${shortWait(worst)} late.`
      : jobCount > 1 && isExactWait(worst) && worst === late[0]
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
  const { now, runnable, activity } = queue;
  const { plain } = activity.waits;
  if (!plain) return undefined;
  const isLong = isLongWait(queue, plain.least, activity.typicalRun);
  const hadStopped = hadStartsStopped(plain, queue);
  const { heldBackBy } = explainWait(plain, queue);
  if (!isLong && !hadStopped && (!heldBackBy || isPromptWait(plain.least, activity.typicalRun))) return undefined;
  // A rate limit that still holds jobs back has a finding of its own, which should lead.
  const isStillLimited = runnable > 0 && findBlockers(queue)['rate-limit'] && fitsWindow(plain, queue);
  return {
    severity: isLong && hadStopped && !heldBackBy && !isStillLimited ? 'warning' : 'note',
    title: heldBackBy
      ? `${heldBackBy} held jobs back, and one waited ${shortWait(plain)}.`
      : `A job waited ${shortWait(plain)} before it started.`,
    value: `A recent job waited ${formatWait(plain)}`,
    ...describe(plain, queue, [
      `Job ${jobCode(plain.id)} had the longest wait in the sample, ${formatWait(plain)}, and started ${duration(now - plain.at)} before the snapshot.`,
    ]),
  };
}

function describe(
  start: LateStart,
  queue: ObservedQueue,
  [first, ...rest]: readonly [string, ...(string | false)[]],
): Pick<Finding, 'evidence' | 'fix' | 'lesson'> {
  const { cause, fix, lesson } = explainWait(start, queue);
  return { evidence: [first, cause, ...rest, queue.runnable === 0 && 'The queue has since caught up.'], fix, lesson };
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
