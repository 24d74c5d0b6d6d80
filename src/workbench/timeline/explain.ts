import { list, quantity } from '#lib/words.ts';
import {
  describeAttempt,
  describeFailure,
  describeFault,
  describeWait,
  findRemover,
  intervalOf,
  isScheduled,
  jobLabel,
  listChildren,
  NOTICEABLE,
  roughTime,
  type DescribedWait,
  type Explanation,
  type JobRecord,
  type Run,
  type Span,
} from '#engine/runtime/index.ts';
import { formatClock, hasDate } from './clock.ts';
import { BY_CLEAN_UP, isCleanedUp, type ShownRun } from './endings.ts';
import { isFinished } from './layout.ts';

export type Step = Explanation & DescribedWait;

/** Says what happened during one of a job's spans, using only what the record shows. */
export function explainSpan(run: ShownRun, job: JobRecord, index: number): Step {
  const span = job.spans[index]!;
  const { text, lesson } = explainState(run, job, index);
  const { parts, isTotalled } = describeWait(run, job, span);
  // A delay that ended on time needs no breakdown.
  const isOnTime = span.dueAt !== undefined && intervalOf(run, span).to - span.dueAt < NOTICEABLE;
  return { text: text + explainRemoval(run, job, index), lesson, parts: isOnTime ? [] : parts, isTotalled };
}

/** The adds that BullMQ ignored because this job existed. */
export function explainDuplicates({ result }: Run, job: JobRecord): Explanation[] {
  const { jobs, duplicates = [] } = result.record;
  return duplicates
    .filter(({ queue, id }) => queue === job.queue && id === job.id)
    .map(({ count, reason }) => {
      const isReused = jobs.some((other) => other !== job && other.id === job.id && other.queue === job.queue);
      const ignored = `${quantity(count, 'more add')} ${count === 1 ? 'was ignored as a duplicate' : 'were ignored as duplicates'}`;
      const existing = isReused ? 'a job with this id' : 'this job';
      return reason === 'job-id'
        ? { text: `${ignored}, because ${existing} already had the same jobId.`, lesson: 'sameId' }
        : { text: `${ignored}, because ${existing} had the same deduplication id.`, lesson: 'deduplication' };
    });
}

function explainRemoval(run: ShownRun, job: JobRecord, index: number): string {
  const span = job.spans[index]!;
  const next = job.spans[index + 1];
  if (span.to === undefined) return '';
  if (span.to === next?.from)
    return span.state === 'failed' ? ` It was retried manually at ${roughTime(span.to)}.` : '';
  const isOrphan = job.removedAt !== span.to && !isFinished(span);
  const when = span.to === span.from ? 'immediately' : `at ${roughTime(span.to)}`;
  const remover = findRemover(run, job);
  if (remover && !next) {
    const option = span.state === 'failed' ? 'removeOnFail' : 'removeOnComplete';
    return ` Removed ${when} by the ${option} limit of ${jobLabel(remover)}, which applies to every ${span.state} job in the queue.`;
  }
  if (!next && isCleanedUp(run, job)) return ` Removed ${when} ${BY_CLEAN_UP}.`;
  return isOrphan ? ` Taken out of the queue ${when}, but its hash was left.` : ` Removed ${when}.`;
}

function explainState(run: Run, job: JobRecord, index: number): Explanation {
  const span = job.spans[index]!;
  switch (span.state) {
    case 'delayed':
      return explainDelay(run, job, index);
    case 'waiting':
      return explainWait(run, job, index);
    case 'active':
      return describeAttempt(run, job, index);
    case 'waiting-children':
      return explainChildren(run, job, span);
    case 'completed':
      return { text: 'Completed.' };
    case 'failed':
      return describeFailure(job, index);
  }
}

const DELAYS = { backoff: 'Backed off', postpone: 'Postponed', schedule: 'Scheduled', delay: 'Delayed' } as const;

function explainDelay(run: Run, job: JobRecord, index: number): Explanation {
  const span = job.spans[index]!;
  const [previous, next] = [job.spans[index - 1], job.spans[index + 1]];
  const { from, to } = intervalOf(run, span);
  const { dueAt = from } = span;
  let lesson: keyof typeof DELAYS = isScheduled(job) ? 'schedule' : 'delay';
  if (previous?.state === 'active') lesson = previous.outcome === 'failed' ? 'backoff' : 'postpone';
  const isAfterRun = span.to === undefined && dueAt > run.result.endedAt;
  const clock = (isScheduled(job) || isAfterRun) && hasDate(run.spec, dueAt) ? formatClock(run.spec, dueAt) : undefined;
  const when =
    clock && dueAt >= 0 ? `${clock}, ${roughTime(dueAt)} after the start of the run` : (clock ?? roughTime(dueAt));
  const due = `${DELAYS[lesson]}, due ${clock ? 'on' : 'at'} ${when}.`;
  if (isAfterRun) return { text: `${due} The run ended ${roughTime(dueAt - run.result.endedAt)} before that.`, lesson };
  if (next?.state === 'delayed') return { text: `${due} Then its delay was changed.`, lesson: 'reschedule' };

  if (next && to < dueAt) {
    const skew = run.spec.faults.findLast(
      (fault) => fault.kind === 'skew' && fault.process === next.process && fault.at <= to,
    );
    const promoted = `${due} ${next.process} promoted it ${roughTime(dueAt - to)} early.`;
    if (!skew) return { text: promoted, lesson: 'promote' };
    return { text: `${promoted} ${skew.process} had its ${describeFault(skew)}.`, lesson: 'skew' };
  }
  const overdue = to - Math.max(dueAt, from);
  if (overdue < NOTICEABLE) return { text: due, lesson };
  return {
    text: `${due} It was overdue for ${roughTime(overdue)}, because a job is only promoted when a worker asks for work.`,
    lesson: 'overdue',
  };
}

function explainWait(run: Run, job: JobRecord, index: number): Explanation {
  const span = job.spans[index]!;
  const { from, to } = intervalOf(run, span);
  const priority = span.priority ? ` with priority ${span.priority}` : '';
  const isPrompt = to - from < NOTICEABLE && job.spans[index + 1]?.state === 'active';
  return {
    text: isPrompt ? `Queued${priority} and picked up immediately.` : `${waited(run, span)}${priority}.`,
    lesson: span.priority ? 'priority' : undefined,
  };
}

const RELEASES = {
  'fail-parent': 'which fails the parent too',
  'continue-parent': 'which lets the parent start at once',
  ignore: 'which the parent was set to ignore',
} as const;

function explainChildren(run: Run, job: JobRecord, span: Span): Explanation {
  const { from, to } = intervalOf(run, span);
  const failed = listChildren(run, job).filter(
    ({ onFailure, spans }) =>
      onFailure && spans.some((own) => own.state === 'failed' && own.from >= from && own.from <= to),
  );
  const failures = Object.entries(RELEASES).flatMap(([option, effect]) => {
    const children = failed.filter(({ onFailure }) => onFailure === option);
    if (children.length === 0) return [];
    return `${children.length > 3 ? quantity(children.length, 'child job') : list(children.map((child) => jobLabel(child)))} failed, ${effect}.`;
  });
  return {
    text: [`${waited(run, span)} for its children.`, ...failures].join(' '),
    lesson: failed.length > 0 ? 'stuckParent' : undefined,
  };
}

function waited(run: Run, span: Span): string {
  const { from, to } = intervalOf(run, span);
  return `${span.to === undefined ? 'By the end, it had waited' : 'Waited'} ${roughTime(to - from)}`;
}
