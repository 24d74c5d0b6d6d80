import { list, quantity } from '#ui/words.ts';
import type { JobRecord, Span } from '../../record/run-record.ts';
import { describeFault, roughTime } from './format.ts';
import { faultEnd, isFinished, type Period, type Run } from './layout.ts';

export const LESSONS = {
  basics: { title: 'Sorted sets and job queues', path: '/basics/' },
  delay: { title: 'The score is the fire-time', path: '/r4-01/score-is-the-fire-time/' },
  sweep: { title: 'Workers run the sweep', path: '/r4-01/sweep-on-the-workers-path/' },
  promote: { title: 'Promote one job by name', path: '/r4-01/promote-one-by-name/' },
  schedule: { title: 'Start-to-start cadence', path: '/r4-02/start-to-start/' },
  priority: { title: 'Priority with composite scores', path: '/r4-03/' },
  backoff: { title: 'Backoff and retry', path: '/r4-04/' },
  noPriority: { title: 'Jobs without a priority run first', path: '/field-notes/#no-priority-first' },
  stalled: { title: 'A stalled job runs twice', path: '/field-notes/#stalled-jumps' },
  skew: { title: 'Clock skew', path: '/field-notes/#the-workers-clock' },
  limiter: { title: 'Rate-limited jobs', path: '/field-notes/#rate-limited-tie' },
} as const;

export interface Explanation {
  readonly text: string;
  readonly lesson?: keyof typeof LESSONS | undefined;
}

/** A shorter delay than this, in ms, may be just round trips and timer resolution. */
const NOTICEABLE = 20;

/** Says what happened during one of a job's spans, using only what the record shows. */
export function explainSpan(run: Run, job: JobRecord, index: number): Explanation {
  const span = job.spans[index]!;
  const { text, lesson } = explainState(run, job, index);
  if (span.to === undefined || span.to === job.spans[index + 1]?.from) return { text, lesson };
  const isOrphan = job.removedAt !== span.to && !isFinished(span);
  const when = span.to === span.from ? 'immediately' : `at ${roughTime(span.to)}`;
  return {
    text: `${text} ${isOrphan ? `Taken out of the queue ${when}, but its hash was left` : `Removed ${when}`}.`,
    lesson,
  };
}

function explainState(run: Run, job: JobRecord, index: number): Explanation {
  const span = job.spans[index]!;
  const attempts = job.spans.slice(0, index + 1).filter(({ state }) => state === 'active').length;
  switch (span.state) {
    case 'delayed':
      return explainDelay(run, job, index);
    case 'waiting':
      return explainWait(run, job, index);
    case 'active':
      return explainAttempt(run, span, attempts);
    case 'waiting-children':
      return { text: `${waited(run, span)} for its children.` };
    case 'completed':
      return { text: 'Completed.' };
    case 'failed':
      return { text: `Failed after ${quantity(attempts, 'attempt')}.` };
  }
}

function explainDelay(run: Run, job: JobRecord, index: number): Explanation {
  const span = job.spans[index]!;
  const next = job.spans[index + 1];
  const [from, to] = periodOf(run, span);
  const { dueAt = from } = span;
  const isRetry = job.spans[index - 1]?.outcome === 'failed';
  const lesson = isRetry ? 'backoff' : job.id.startsWith('repeat:') ? 'schedule' : 'delay';
  const due = `${{ backoff: 'Backed off', schedule: 'Scheduled', delay: 'Delayed' }[lesson]}, due at ${roughTime(dueAt)}.`;
  if (next?.state === 'delayed') return { text: `${due} Then its delay was changed.`, lesson };

  const overdueFrom = Math.max(dueAt, from);
  const skew = run.spec.faults.findLast(
    (fault) => fault.kind === 'skew' && fault.process === next?.process && fault.at <= to,
  );
  const clock = skew ? ` ${skew.process} had its ${describeFault(skew)}.` : '';
  if (next && to < dueAt) {
    return {
      text: `${due} ${next.process} promoted it ${roughTime(dueAt - to)} early.${clock}`,
      lesson: skew ? 'skew' : 'promote',
    };
  }
  if (to - overdueFrom < NOTICEABLE) return { text: due, lesson };
  const late = `It was overdue for ${roughTime(to - overdueFrom)}, because a job is only promoted when a worker asks for work.`;
  return {
    text: [due, late + clock, ...obstacles(run, job, [overdueFrom, to], true)].join(' '),
    lesson: skew ? 'skew' : 'sweep',
  };
}

function explainWait(run: Run, job: JobRecord, index: number): Explanation {
  const span = job.spans[index]!;
  const next = job.spans[index + 1];
  const [from, to] = periodOf(run, span);
  const ahead = new Map<string, Set<JobRecord>>();
  for (const other of run.result.record.jobs) {
    if (other.queue !== job.queue) continue;
    other.spans.forEach((start, i) => {
      if (start.state !== 'active' || start.order < span.order || start.from > to) return;
      if (next && start.order >= next.order) return;
      const kind = comparePriority(span.priority, other.spans[i - 1]?.priority);
      ahead.set(kind, (ahead.get(kind) ?? new Set()).add(other));
    });
  }
  const priority = span.priority ? ` with priority ${span.priority}` : '';
  const lesson = ahead.has(NO_PRIORITY) ? 'noPriority' : span.priority ? 'priority' : undefined;
  if (to === from && ahead.size === 0 && next?.state === 'active') {
    return { text: `Queued${priority} and picked up immediately.`, lesson };
  }
  const behind = list([...ahead].map(([kind, jobs]) => quantity(jobs.size, 'job') + kind));
  const reasons = to - from < NOTICEABLE ? [] : obstacles(run, job, [from, to], ahead.size === 0);
  return {
    text: [`${waited(run, span)}${priority}${behind && `, behind ${behind}`}.`, ...reasons].join(' '),
    lesson: lesson ?? (heldFor(run, job, 'rate-limited', [from, to]) > 0 ? 'limiter' : undefined),
  };
}

const NO_PRIORITY = ' without a priority';

function comparePriority(own: number | undefined, other: number | undefined): string {
  if (!own) return '';
  if (!other) return NO_PRIORITY;
  return other === own ? ' with the same priority' : ` with a ${other < own ? 'smaller' : 'larger'} priority number`;
}

function explainAttempt(run: Run, span: Span, number: number): Explanation {
  const [from, to] = periodOf(run, span);
  const held = `Attempt ${number}: ${span.process} held it for ${roughTime(to - from)}`;
  const faults = faultsDuring(run, [span.process], [from, to]);
  if (span.outcome === 'stalled') {
    return {
      text: [`${held}.`, ...faults, 'Its lock expired, so the stalled-job check put it back.'].join(' '),
      lesson: 'stalled',
    };
  }
  let ending = '.';
  if (span.outcome === 'failed') ending = span.error ? `, and it failed with “${span.error}”.` : ', and it failed.';
  else if (span.to === undefined) ending = ', until the run ended.';
  else if (!span.outcome) ending = ' without finishing it.';
  return { text: [held + ending, ...faults].join(' ') };
}

/** What stood between a job and the queue's workers during a period. */
function obstacles(run: Run, job: JobRecord, period: Period, mentionBusy: boolean): string[] {
  const { record, processes } = run.result;
  const workers = record.workers.filter(({ queue }) => queue === job.queue);
  const lives = workers.flatMap(({ process, from }) =>
    processes
      .filter(({ name }) => name === process)
      .map(({ startedAt, endedAt = Infinity }): Period => [Math.max(startedAt, from), endedAt]),
  );
  const others = mentionBusy
    ? record.jobs.filter(({ queue }) => queue === job.queue).flatMap(({ spans }) => spans)
    : [];
  const durations = {
    'No worker was running': period[1] - period[0] - overlap(lives, period),
    'The queue was paused': heldFor(run, job, 'paused', period),
    'The queue was rate-limited': heldFor(run, job, 'rate-limited', period),
    'Other jobs were active': overlap(
      others.filter(({ state }) => state === 'active').map((span) => periodOf(run, span)),
      period,
    ),
  };
  return [
    ...Object.entries(durations)
      .filter(([, ms]) => ms >= NOTICEABLE)
      .map(([what, ms]) => `${what} for ${ms === period[1] - period[0] ? 'all' : roughTime(ms)} of that time.`),
    ...faultsDuring(
      run,
      workers.map(({ process }) => process),
      period,
    ),
  ];
}

function heldFor(run: Run, job: JobRecord, kind: string, period: Period): number {
  const holds = run.result.record.holds.filter((hold) => hold.queue === job.queue && hold.kind === kind);
  return overlap(
    holds.map((hold) => periodOf(run, hold)),
    period,
  );
}

function faultsDuring({ spec }: Run, processes: readonly string[], [from, to]: Period): string[] {
  return spec.faults
    .filter(
      (fault) => fault.kind !== 'skew' && processes.includes(fault.process) && fault.at < to && faultEnd(fault) >= from,
    )
    .map((fault) => `At ${roughTime(fault.at)}, ${fault.process} was ${describeFault(fault)}.`);
}

/** How many ms of a period are covered by at least one of the others. */
function overlap(others: readonly Period[], [from, to]: Period): number {
  let [total, reached] = [0, from];
  for (const [start, end] of others.toSorted((a, b) => a[0] - b[0])) {
    total += Math.max(0, Math.min(end, to) - Math.max(start, reached));
    reached = Math.max(reached, end);
  }
  return total;
}

function periodOf({ result }: Run, { from, to }: Pick<Span, 'from' | 'to'>): Period {
  return [from, to ?? result.record.jobsEndAt ?? result.endedAt];
}

function waited(run: Run, span: Span): string {
  const [from, to] = periodOf(run, span);
  return `${span.to === undefined ? 'By the end, it had waited' : 'Waited'} ${roughTime(to - from)}`;
}
