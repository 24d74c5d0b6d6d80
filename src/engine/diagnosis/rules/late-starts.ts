/** Delayed jobs that started late. They are gone from `delayed` by then, so no rule about waiting jobs sees them. */
import { greatest } from 'd3-array';
import { MINUTE } from '#lib/time.ts';
import { readyJobs } from '../facts/jobs.ts';
import type { Job, LateStart, ObservedQueue } from '../facts/types.ts';
import { originalDueTime, promotedJobReadyAt, waitOf } from '../facts/waits.ts';
import { duration, jobCode } from '../format.ts';
import { LESSONS } from '../lessons.ts';
import type { Finding } from './finding.ts';
import { LONG_WAIT, PROMPT_WAIT, REACTION_TIME } from './waiting.ts';

/** How long before the latest start another one still counts as recent, here and in the snapshot script. */
const RECENT = 15 * MINUTE;

const CHECK_WORKERS =
  'Check in your logs whether the workers were stopped, paused, rate-limited or busy at that time. During a deploy, start the new workers before you stop the old ones.';

const latenessOf = ({ at, promotion }: LateStart): number => at - promotedJobReadyAt(promotion);

/** The attempt whose end let a worker promote the job, if there was one. */
const findFreeingRun = ({ promotion, runBefore }: LateStart): LateStart['runBefore'] =>
  runBefore && promotion.at - runBefore.to <= REACTION_TIME ? runBefore : undefined;

/** Slow jobs make a longer wait normal, but not the part of it that no running job explains. */
function exceeds(start: LateStart, limit: number, runTimes: number, { activity }: ObservedQueue): boolean {
  const unexplained = findFreeingRun(start) ? 0 : start.promotion.at - promotedJobReadyAt(start.promotion);
  return unexplained > limit || latenessOf(start) > Math.max(limit, runTimes * (activity.typicalRun ?? 0));
}

export function startedLate(queue: ObservedQueue): Finding | undefined {
  const { now, activity } = queue;
  const late = activity.lateStarts.filter((start) => exceeds(start, PROMPT_WAIT, 3.5, queue));
  const [worst] = late;
  if (!worst) return mayHaveStartedLate(queue);
  const isExact = worst.promotion.dueAt !== undefined;
  const lateness = `${isExact ? '' : 'at least '}${duration(latenessOf(worst))}`;
  const jobCount = new Set(late.map(({ id }) => id)).size;
  const { cause, fix, lesson } = explain(worst, queue);
  return {
    severity: late.some((start) => exceeds(start, LONG_WAIT, 5, queue)) ? 'warning' : 'note',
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

/** Says where the job spent most of its wait, and why if the events show it. */
function explain(start: LateStart, { activity }: ObservedQueue): { cause: string; fix: string; lesson: string } {
  const { at, promotion } = start;
  const dueAt = promotedJobReadyAt(promotion);
  const overdueFor = promotion.at - dueAt;
  const { paused = -Infinity, resumed = -Infinity } = activity.events;
  const pausedFor = resumed <= at ? resumed - Math.max(paused, dueAt) : 0;
  if (pausedFor > (at - dueAt) / 2)
    return {
      cause: `The queue was paused, and was resumed ${duration(at - resumed)} before that job started.`,
      fix: 'Jobs that come due during a pause wait until it ends. If the pause wasn’t planned, find out what started it.',
      lesson: LESSONS.paused,
    };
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

/** A delayed job that is waiting or has just started, and whose due time is too uncertain to call its wait prompt. */
export function findUncertainWait(queue: ObservedQueue): { job: Job; at: number; most: number } | undefined {
  const { now, activity } = queue;
  const recent = activity.starts.filter(({ at }) => at >= activity.lastStart - RECENT);
  const promptWait = Math.max(PROMPT_WAIT, 3.5 * (activity.typicalRun ?? 0));
  const waits = [...recent, ...readyJobs(queue).map((job) => ({ at: now, job }))].flatMap(({ at, job }) => {
    const { least = 0, most = 0 } = ((job.promotion || job.delay) && waitOf({ at, job }, activity)) || {};
    return most > least && most > promptWait ? { job, at, most } : [];
  });
  return greatest(waits, ({ most }) => most);
}

/** Only a first attempt’s own delay suggests lateness. A retry is later than that by design. */
function mayHaveStartedLate(queue: ObservedQueue): Finding | undefined {
  const { job, at, most } = findUncertainWait(queue) ?? {};
  if (!job?.delay || !job.processedOn || (job.attempts ?? 0) > (job.finishedOn ? 1 : 0)) return undefined;
  // Any other bound means that the job’s due time was changed.
  if (most !== at! - originalDueTime(job)!) return undefined;
  return {
    severity: 'note',
    title: `A delayed job may have started up to ${duration(most!)} late.`,
    value: `A job’s due time is uncertain, so it may have waited up to ${duration(most!)}`,
    evidence: [
      `Job ${jobCode(job.id)} started ${duration(most!)} after the delay that it was added with had ended.`,
      'It was late unless `changeDelay()` or `moveToDelayed()` postponed it. The event that would show this isn’t in the snapshot.',
    ],
    fix: CHECK_WORKERS,
    lesson: LESSONS.overdue,
  };
}
