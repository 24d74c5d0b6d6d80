import { quantity } from '#lib/words.ts';
import { SAME_SCRIPT } from '../facts/waits.ts';
import type { Job, ObservedQueue } from '../facts/types.ts';
import { formatWait, jobCode, jobsAre } from '../format.ts';
import { LESSONS } from '../lessons.ts';
import type { Finding } from './finding.ts';
import { HARMFUL_WAIT, isLongWait, isPrompt, PROMPT_WAIT } from './waiting.ts';

/** Fewer could be a coincidence. */
const MIN_OVERTAKERS = 3;

/** Finds the longest-waiting priority that newer, more urgent jobs keep overtaking. */
export function starved(queue: ObservedQueue): Finding | undefined {
  const { keys, activity } = queue;
  const tiers = activity.priorities
    .map((tier) => ({ ...tier, overtakers: isServed(tier.job, queue) ? [] : overtakersOf(tier.job, queue) }))
    .filter(({ overtakers }) => overtakers.length >= MIN_OVERTAKERS)
    .toSorted((a, b) => a.job.readyAt! - b.job.readyAt!);
  if (!tiers[0]) return undefined;
  const { job, count, ahead, overtakers } = tiers[0];
  const severity = rateOvertaking(job, queue);
  return {
    severity,
    title: `Jobs with priority ${job.priority} ${severity === 'problem' ? 'are being' : 'may be getting'} starved.`,
    jobs: tiers.map((tier) => tier.job),
    evidence: [
      `${jobsAre(count)} waiting at this priority. Job ${jobCode(job.id)} is the oldest and has waited ${formatWait(job.wait!)}.`,
      `At least ${quantity(overtakers.length, 'job')} arrived after it and started before it.`,
      ahead + keys.wait.count > 0 && `${jobsAre(ahead + keys.wait.count)} more urgent, and still ahead of it.`,
      overtakers.some(({ priority }) => priority === 0) &&
        'Jobs without a priority are overtaking it, because they run before every prioritised job.',
      severity !== 'problem' &&
        'A short burst of urgent jobs looks the same, so check whether this job is still waiting in a few minutes.',
    ],
    fix: 'Add workers, or give these jobs their own queue. The linked lesson also shows how to rescue a single job.',
    lesson: LESSONS.starvation,
  };
}

/** Finds jobs in `wait` that newer ones keep overtaking, which only `lifo` can do. */
export function overtaken(queue: ObservedQueue): Finding | undefined {
  const [job] = queue.keys.wait.jobs.toSorted((a, b) => a.readyAt! - b.readyAt!);
  if (!job) return undefined;
  // Retried and stalled jobs can also go to the front.
  const overtakers = overtakersOf(job, queue).filter(({ attempts = 0, stalls }) => attempts <= 1 && !stalls);
  if (overtakers.length < MIN_OVERTAKERS) return undefined;
  return {
    severity: rateOvertaking(job, queue),
    title: 'Newer jobs keep overtaking older ones in `wait`.',
    jobs: [job],
    evidence: [
      `${jobsAre(queue.keys.wait.count)} in \`wait\`. Job ${jobCode(job.id)} has waited ${formatWait(job.wait!)}, and at least ${quantity(overtakers.length, 'job')} arrived after it and started before it.`,
      'Jobs added with `lifo: true` go to the front of the list, so older jobs only run when the workers catch up.',
    ],
    fix: 'Stop using the `lifo` option, or add enough workers to empty the list.',
    lesson: LESSONS.starvation,
  };
}

/** An overdue job has been waiting since its due time, but nothing could overtake it until it was promoted. */
const inLineSince = ({ promotion, readyAt }: Job): number => promotion?.at ?? readyAt!;

/** A batch of urgent jobs that is draining will let the others through in the end. */
function rateOvertaking(job: Job, queue: ObservedQueue): Finding['severity'] {
  const waited = queue.now - inLineSince(job);
  const { trend, longestRun = 0 } = queue.activity;
  if (trend !== 'shrinking' && waited >= Math.max(HARMFUL_WAIT, 10 * longestRun)) return 'problem';
  return isLongWait(queue, waited) && (trend !== 'shrinking' || waited >= HARMFUL_WAIT) ? 'warning' : 'note';
}

function startedAfter({ queuedAt, readyAt }: Job, { activity }: ObservedQueue): Job[] {
  const started = activity.starts.filter(({ at }) => at >= (queuedAt ?? readyAt!));
  return [...new Map(started.map(({ job }) => [job.id, job])).values()];
}

/** Whether jobs of the same priority, or a less urgent one, are starting. */
function isServed(job: Job, queue: ObservedQueue): boolean {
  return startedAfter(job, queue).some((other) =>
    other.missing ? Number(other.id) < Number(job.id) : (other.priority ?? 0) >= (job.priority ?? 0),
  );
}

/** The jobs that became ready after this one, but started first. Empty unless it has waited a while. */
function overtakersOf(job: Job, queue: ObservedQueue): Job[] {
  if (queue.now - inLineSince(job) < PROMPT_WAIT || isPrompt(queue)) return [];
  return startedAfter(job, queue).filter(({ id, timestamp, delay = 0, queuedAt }) => {
    const arrival = timestamp === undefined ? queuedAt : timestamp + delay;
    // A job removed on completion may leave only its id as evidence.
    if (arrival === undefined) return !job.delay && !job.processedOn && Number(id) > Number(job.id);
    return arrival > inLineSince(job) + SAME_SCRIPT && (queuedAt ?? Infinity) > (job.queuedAt ?? 0);
  });
}
