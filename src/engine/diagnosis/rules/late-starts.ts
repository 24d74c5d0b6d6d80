/** Jobs that started late. They are no longer waiting by then, so no rule about waiting jobs sees them. */
import { bySeverity } from '../diagnosis.ts';
import type { LateStart, ObservedQueue, PlainStart } from '../facts/types.ts';
import { latenessOf, originalDueTime, promotedJobReadyAt } from '../facts/waits.ts';
import { duration, jobCode } from '../format.ts';
import { LESSONS } from '../lessons.ts';
import type { Finding } from './finding.ts';
import { isLongWait, isPromptWait, LONG_WAIT, PROMPT_WAIT, REACTION_TIME } from './waiting.ts';

type Explanation = Readonly<Record<'cause' | 'fix' | 'lesson', string>>;

const CHECK_WORKERS =
  'Check in your logs whether the workers were stopped, paused, rate-limited or busy at that time. During a deploy, start the new workers before you stop the old ones.';

/** The attempt whose end let a worker promote the job, if there was one. */
const findFreeingRun = ({ promotion, runBefore }: LateStart): LateStart['runBefore'] =>
  runBefore && promotion.at - runBefore.to <= REACTION_TIME ? runBefore : undefined;

/** Slow jobs make a longer wait normal, but not the part of it that no running job explains. */
function isVeryLate(start: LateStart, queue: ObservedQueue): boolean {
  const unexplained = findFreeingRun(start) ? 0 : start.promotion.at - promotedJobReadyAt(start.promotion);
  return unexplained > LONG_WAIT || isLongWait(queue, latenessOf(start), queue.activity.typicalRun);
}

export function startedLate(queue: ObservedQueue): Finding | undefined {
  const findings = [delayedJobsStartedLate(queue), plainJobsStartedLate(queue), mayHaveStartedLate(queue)];
  return findings.filter((finding) => finding !== undefined).toSorted(bySeverity)[0];
}

function delayedJobsStartedLate(queue: ObservedQueue): Finding | undefined {
  const { now, activity } = queue;
  const late = activity.lateStarts.filter((start) => latenessOf(start) > PROMPT_WAIT);
  const [worst] = late;
  if (!worst) return undefined;
  const isExact = worst.promotion.dueAt !== undefined;
  const lateness = `${isExact ? '' : 'at least '}${duration(latenessOf(worst))}`;
  const jobCount = new Set(late.map(({ id }) => id)).size;
  const { cause, fix, lesson } = explain(worst, queue);
  return {
    severity: late.some((start) => isVeryLate(start, queue)) ? 'warning' : 'note',
    title:
      jobCount > 1 && isExact
        ? `Delayed jobs started up to ${lateness} late.`
        : `A delayed job started ${lateness} late.`,
    value: `A recent job started ${lateness} late`,
    evidence: [
      `Job ${jobCode(worst.id)} started ${lateness} after its due time, ${duration(now - worst.at)} before the snapshot.`,
      cause,
      jobCount > 1 && `At least ${jobCount} delayed jobs started more than ${duration(PROMPT_WAIT)} late.`,
      queue.runnable === 0 && 'The queue has since caught up.',
    ],
    fix,
    lesson,
  };
}

function plainJobsStartedLate(queue: ObservedQueue): Finding | undefined {
  const { plain } = queue.activity.waits;
  if (!plain || !isLongWait(queue, plain.at - plain.readyAt, queue.activity.typicalRun)) return undefined;
  const wait = `${plain.isExact ? '' : 'at least '}${duration(plain.at - plain.readyAt)}`;
  const hadStopped = hadStartsStopped(plain, queue);
  const { cause, fix, lesson } = findPause(plain.readyAt, plain.at, queue) ?? explainGap(plain, hadStopped);
  return {
    // A rate limit that still holds jobs back has a finding of its own, which should lead.
    severity: hadStopped && !(queue.limiter && queue.runnable > 0) ? 'warning' : 'note',
    title: `A job waited ${wait} before it started.`,
    value: `A recent job waited ${wait}`,
    evidence: [
      `Job ${jobCode(plain.id)} had the longest wait in the sample, and started ${duration(queue.now - plain.at)} before the snapshot.`,
      cause,
      queue.runnable === 0 && 'The queue has since caught up.',
    ],
    fix,
    lesson,
  };
}

/** Whether no job started for a minute or half of this wait, and for longer than slow jobs explain. */
const hadStartsStopped = ({ at, readyAt, longestGap = 0 }: PlainStart, { activity }: ObservedQueue): boolean =>
  longestGap >= Math.min(LONG_WAIT, (at - readyAt) / 2) && !isPromptWait(longestGap, activity.typicalRun);

function explainGap({ longestGap }: PlainStart, hadStopped: boolean): Explanation {
  const lesson = LESSONS.backlog;
  if (hadStopped)
    return { cause: `For ${duration(longestGap!)} of that wait, no job started.`, fix: CHECK_WORKERS, lesson };
  return {
    cause:
      longestGap === undefined
        ? 'The snapshot doesn’t show what the workers did meanwhile.'
        : 'As far back as the events go, workers kept starting other jobs meanwhile, as they do in a batch.',
    fix: 'That is normal after a large batch. If there wasn’t one, check in your logs whether the workers were stopped or busy when the job was added.',
    lesson,
  };
}

/** A pause that covers most of a wait. */
function findPause(from: number, to: number, { activity }: ObservedQueue): Explanation | undefined {
  const { paused = -Infinity, resumed = -Infinity } = activity.events;
  if (resumed > to || resumed - Math.max(paused, from) <= (to - from) / 2) return undefined;
  return {
    cause: `The queue was paused, and was resumed ${duration(to - resumed)} before that job started.`,
    fix: 'No job starts during a pause, even if it is due. If the pause wasn’t planned, find out what started it.',
    lesson: LESSONS.paused,
  };
}

/** Says where a delayed job spent most of its wait, and why if the events show it. */
function explain(start: LateStart, queue: ObservedQueue): Explanation {
  const { at, promotion } = start;
  const dueAt = promotedJobReadyAt(promotion);
  const overdueFor = promotion.at - dueAt;
  const pause = findPause(dueAt, at, queue);
  if (pause) return pause;
  if (overdueFor < at - promotion.at)
    return {
      cause: `It was in line for a worker for ${duration(at - promotion.at)}. A job that comes due joins the back of the line.`,
      fix: 'Check in your logs whether a worker was running at that time, and whether other jobs or a limit held this one back.',
      lesson: LESSONS.promotedOrder,
    };
  const stayed = `It stayed in \`delayed\` for ${duration(overdueFor)} after it was due, because a job is only promoted when a worker asks for its next one.`;
  const run = findFreeingRun(start);
  if (!run || run.to - run.from < overdueFor / 2) return { cause: stayed, fix: CHECK_WORKERS, lesson: LESSONS.overdue };
  return {
    cause: `${stayed} One did when job ${jobCode(run.id)} finished, after running for ${duration(run.to - run.from)}.`,
    fix: 'Give long jobs their own queue, or add workers, so that one is free when a delayed job comes due.',
    lesson: LESSONS.overdue,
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
