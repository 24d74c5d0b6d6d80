/** What it means for a fault to have had an effect. These read the record of a run, and never a snapshot. */
import type { JobRecord, Span } from '#engine/runtime/record/run-record.ts';
import type { RunResult } from '#engine/runtime/run-result.ts';

/** A moment in a run, with the mean time that a job takes and the mean time between adds. All are in ms. */
export interface Moment {
  readonly result: RunResult;
  readonly now: number;
  readonly runTime: number;
  readonly interval: number;
}

export type Effect = (moment: Moment) => boolean;

const YEAR = 365 * 86_400_000;

/** A runnable job has waited for 30 s, and for five times as long as a job takes. */
export const hasLongWait: Effect = (moment) => longestWait(moment) >= Math.max(30_000, 5 * moment.runTime);

/** A delayed job recently started as late as a long wait would make it. */
export const hasLateStart: Effect = (moment) => worstLateness(moment) >= Math.max(30_000, 5 * moment.runTime);

/** At least five of the last 20 jobs failed on their latest attempt. */
export const hasFailures: Effect = (moment) => countFailures(moment) >= 5;

/** At least three of the last 20 jobs stalled. */
export const hasStalls: Effect = (moment) =>
  recentRuns(moment).filter(({ runs }) => runs.some(({ outcome }) => outcome === 'stalled')).length >= 3;

/** A job has been running for five minutes, and for ten times as long as a job takes. */
export const hasHungJob: Effect = (moment) =>
  currentSpans(moment, 'active').some(({ from }) => moment.now - from >= Math.max(300_000, 10 * moment.runTime));

/** A job still belongs to a worker that died more than 30 s ago. */
export const hasAbandonedJob: Effect = (moment) =>
  currentSpans(moment, 'active').some(({ process }) =>
    moment.result.processes.some(({ name, endedAt = Infinity }) => name === process && moment.now - endedAt > 30_000),
  );

/** At least three jobs are due in more than ten years. */
export const hasAbsurdDelays: Effect = (moment) =>
  currentSpans(moment, 'delayed').filter(({ dueAt = 0 }) => dueAt - moment.now > 10 * YEAR).length >= 3;

/** At least three of the last 20 jobs were released a minute or more before they were due. */
export const hasEarlyJobs: Effect = (moment) =>
  recentRuns(moment).filter(({ job }) => job.spans.some(({ dueAt = 0, to = Infinity }) => dueAt - to >= 60_000))
    .length >= 3;

/** The producer has lost at least three jobs in the time that 20 adds take. */
export const hasLostJobs: Effect = ({ result, now, interval }) =>
  result.lines.filter(({ text, at }) => text === 'lost' && at <= now && now - at < 20 * interval).length >= 3;

/** A scheduler that repeats every third interval has missed two runs, the second by 30 s. */
export const hasMissedRuns: Effect = ({ result, now, interval }) =>
  !result.record.jobs.some(
    ({ name, spans }) => name === 'tick' && spans.some(({ from }) => from <= now && now - from < 9 * interval + 30_000),
  ) && now > 9 * interval + 30_000;

/** A parent is still waiting for a child that failed for good 30 s ago. */
export const hasStuckParent: Effect = ({ result: { record }, now }) =>
  record.jobs.some(
    (child) =>
      spanAt(child, now - 30_000)?.state === 'failed' &&
      record.jobs.some((job) => job.id === child.parent?.id && spanAt(job, now)?.state === 'waiting-children'),
  );

/**
 * Waits and failures are below half of what counts as an effect. Random traffic gives a healthy queue bad spells that
 * look like the start of a fault, and the gap between the two levels leaves the rules free to choose their thresholds.
 */
export const isCalm: Effect = (moment) =>
  longestWait(moment) < Math.max(15_000, 2.5 * moment.runTime) &&
  worstLateness(moment) < 10_000 &&
  longestPastWait(moment) < Math.max(30_000, moment.runTime) &&
  countFailures(moment) < 2.5;

/** Ten jobs have completed, which is enough to call the traffic steady. */
export const isWarmedUp: Effect = (moment) =>
  recentRuns(moment).filter(({ runs }) => runs.at(-1)!.outcome === 'completed').length >= 10;

function spanAt({ spans }: JobRecord, now: number): Span | undefined {
  return spans.find(({ from, to = Infinity }) => from <= now && now < to);
}

function currentSpans({ result, now }: Moment, state: Span['state']): Span[] {
  return result.record.jobs.flatMap((job) => spanAt(job, now) ?? []).filter((span) => span.state === state);
}

function longestWait(moment: Moment): number {
  const waits = moment.result.record.jobs.flatMap((job) => {
    const span = spanAt(job, moment.now);
    if (span?.state !== 'waiting' && span?.state !== 'delayed') return [];
    return moment.now - Math.min(span.dueAt ?? span.from, dueBefore(job, span) ?? Infinity);
  });
  return Math.max(0, ...waits);
}

/** The due time of the delay that led to a span of waiting or running, if one did. */
function dueBefore({ spans }: JobRecord, span: Span): number | undefined {
  if (span.state === 'delayed') return undefined;
  return spans.slice(0, spans.indexOf(span)).findLast(({ state }) => state !== 'waiting')?.dueAt;
}

/** The longest time by which a start in the last 15 minutes missed its job’s due time. */
function worstLateness({ result, now }: Moment): number {
  const lateness = result.record.jobs.flatMap((job) =>
    job.spans
      .filter(({ state, from }) => state === 'active' && from <= now && now - from <= 900_000)
      .map((span) => span.from - (dueBefore(job, span) ?? span.from)),
  );
  return Math.max(0, ...lateness);
}

/** The longest time that a job spent in line before a start in the last 15 minutes. */
function longestPastWait({ result, now }: Moment): number {
  const waits = result.record.jobs
    .flatMap(({ spans }) => spans)
    .map(({ state, from, to = Infinity }) => (state === 'waiting' && to <= now && now - to <= 900_000 ? to - from : 0));
  return Math.max(0, ...waits);
}

/** The last 20 jobs to end a run, each with the runs that it has ended so far. */
function recentRuns({ result, now }: Moment): { job: JobRecord; runs: Span[] }[] {
  return result.record.jobs
    .map((job) => ({ job, runs: job.spans.filter(({ outcome, to = Infinity }) => outcome && to <= now) }))
    .filter(({ runs }) => runs.length > 0)
    .toSorted((a, b) => a.runs.at(-1)!.to! - b.runs.at(-1)!.to!)
    .slice(-20);
}

function countFailures(moment: Moment): number {
  return recentRuns(moment).filter(({ runs }) => runs.at(-1)!.outcome === 'failed').length;
}
