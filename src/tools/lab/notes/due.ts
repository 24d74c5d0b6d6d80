import { DAY, MINUTE } from '#lib/time.ts';
import { code, quantity } from '#lib/words.ts';
import { isScheduled, LESSONS, LIMITS, type JobRecord, type Run } from '#engine/runtime/index.ts';
import { describeTimeAfterRun } from '#workbench/timeline/clock.ts';
import type { Note } from './note.ts';
import { hasStarted } from './queues.ts';
import { findDelayMistake } from './timestamp-delays.ts';

interface Pending {
  readonly job: JobRecord;
  readonly dueAt: number;
}

/** One note for all the jobs that were not yet due when the run ended. */
export function noteDueJobs(run: Run): Note[] {
  const { spec, result } = run;
  if (result.record.jobsEndAt !== undefined) return [];
  const hasRunOut = result.endedAt >= spec.duration;
  if (!hasRunOut && result.errors.length > 0) return [];
  const pending = findPending(run).filter(({ job }) => !findDelayMistake(run, job));
  const [first, last] = [pending[0], pending.at(-1)];
  if (!first || !last) return [];

  const { job, dueAt } = first;
  const isSeveral = pending.length > 1;
  const ending = hasRunOut ? 'The duration ran out' : 'The program ended';
  const status = `${ending} before ${isSeveral ? `${quantity(pending.length, 'job')} were` : 'a job was'} due.`;
  const subject = isSeveral
    ? `The first of ${quantity(pending.length, 'delayed job')}, ${code(job.name)},`
    : code(job.name);
  const when = `${subject} is due ${hasStarted(job) ? 'again ' : ''}${describeTimeAfterRun(run, dueAt)}.`;
  const targets = last.dueAt - dueAt > MINUTE ? [first, last] : [first];
  const labels = isSeveral ? ['the first', 'the last'] : ['it'];
  const reruns = targets.flatMap((target, index) =>
    hasRunOut && target.dueAt < LIMITS.duration
      ? { label: `Run until ${labels[index]} is due`, duration: durationToReach(target.dueAt) }
      : [],
  );
  const hasFailed = job.spans.at(-2)?.outcome === 'failed';
  return [
    {
      level: 'info',
      kind: 'due',
      // The status line says that the duration ran out, so the note does not repeat it.
      text: (hasRunOut ? [when, ...advise(first)] : [status, when]).join(' '),
      status: hasRunOut ? status : undefined,
      reruns,
      lesson: hasFailed ? LESSONS.backoff : isScheduled(job) ? LESSONS.cron : LESSONS.delay,
    },
  ];
}

/** A scheduler's jobs share the start of their ids, and a chain of ordinary jobs shares a name. */
function seriesOf(job: JobRecord): string {
  return `${job.queue}\n${isScheduled(job) ? job.id.replace(/:\d+$/, '') : job.name}`;
}

/** In order of due time. A series always has a next job, so it only counts if it has never run. */
function findPending({ result }: Run): Pending[] {
  const { jobs } = result.record;
  const firstRuns = new Map<string, number>();
  for (const job of jobs) {
    const start = job.spans.find(({ state }) => state === 'active');
    if (!start || !(isScheduled(job) || job.spans[0]?.state === 'delayed')) continue;
    firstRuns.set(seriesOf(job), Math.min(start.order, firstRuns.get(seriesOf(job)) ?? Infinity));
  }
  return jobs
    .flatMap((job) => {
      const { state, to, dueAt, order } = job.spans.at(-1)!;
      if (state !== 'delayed' || to !== undefined || dueAt === undefined || dueAt <= result.endedAt) return [];
      const firstRun = firstRuns.get(seriesOf(job));
      const isNextInSeries = firstRun !== undefined && !hasStarted(job) && (isScheduled(job) || firstRun < order);
      return isNextInSeries ? [] : { job, dueAt };
    })
    .toSorted((a, b) => a.dueAt - b.dueAt);
}

/** Leaves the job at least a minute in which to run. */
function durationToReach(dueAt: number): number {
  return Math.min((Math.ceil(dueAt / MINUTE) + 1) * MINUTE, LIMITS.duration);
}

function advise({ job, dueAt }: Pending): string[] {
  const shortcut = isScheduled(job) ? 'move the start time closer in Settings' : 'try a shorter delay';
  if (dueAt >= LIMITS.duration) {
    return [`A run can last at most ${quantity(LIMITS.duration / DAY, 'day')}, so ${shortcut}.`];
  }
  return dueAt > DAY / 2 ? [`A run that long can be slow or reach a limit, so you may prefer to ${shortcut}.`] : [];
}
