import { MINUTE, SECOND } from '#lib/time.ts';
import type { Snapshot, SnapshotJob } from '../snapshot/schema.ts';
import { asCode } from '../words.ts';
import { readySince, type Facts, type Finding } from './facts.ts';
import { jobs, jobsAre, since } from './phrases.ts';

/** Jobs added this close together count as one batch, which is expected to drain in priority order. */
const SAME_BATCH = SECOND / 2;

/** Finds the longest-waiting priority that newer, more urgent jobs keep overtaking. */
export function starved(facts: Facts): Finding | undefined {
  return facts.priorities
    .toSorted((a, b) => readySince(a.job, facts) - readySince(b.job, facts))
    .map((tier) => checkPriority(tier, facts))
    .find(Boolean);
}

function checkPriority({ job, count, ahead }: Snapshot['priorities'][number], facts: Facts): Finding | undefined {
  const { priority } = job;
  if (priority === undefined) return undefined;
  const readyAt = readySince(job, facts);
  const waited = facts.now - readyAt;
  const started = startedAfter(job.queuedAt ?? readyAt, facts);
  const isServed = started.some((other) =>
    other.missing ? Number(other.id) < Number(job.id) : (other.priority ?? 0) >= priority,
  );
  // A job removed on completion leaves only its id and events as evidence.
  const overtakers = started.filter((other) => arrivalTime(other) >= readyAt || Number(other.id) > Number(job.id));
  if (isServed || overtakers.length === 0) return undefined;

  const jobsAhead = ahead + facts.keys.wait.count;
  const isLongWait = waited >= MINUTE && (jobsAhead > 0 || overtakers.length >= 5);
  const isSteadyStream =
    overtakers.length >= 5 && overtakers.some((other) => arrivalTime(other) > readyAt + SAME_BATCH);
  const isBuried = overtakers.length >= 5 && waited >= SECOND && jobsAhead >= 10 * count;
  if (!isLongWait && !isSteadyStream && !isBuried) return undefined;
  const isCertain = waited >= 5 * MINUTE && overtakers.length >= 3;
  const isLikely = isLongWait || (isSteadyStream && waited >= 3 * SECOND);
  return {
    severity: isCertain ? 'problem' : isLikely ? 'warning' : 'note',
    title: `Jobs with priority ${priority} ${isCertain ? 'are being' : 'may be getting'} starved.`,
    evidence: [
      `${jobsAre(count)} waiting at this priority. Job ${asCode(job.id)} is the oldest and has waited ${since(readyAt, facts)}.`,
      `At least ${jobs(overtakers.length)} arrived after it and started before it.`,
      jobsAhead > 0 && `${jobsAre(jobsAhead)} still ahead of it.`,
      overtakers.some((other) => other.priority === 0) &&
        'Jobs without a priority are overtaking it, because they run before every prioritised job.',
      !isCertain &&
        'A short burst of urgent jobs looks the same, so check whether this job is still waiting in a few minutes.',
    ],
    fix: 'Add workers, give these jobs their own queue, or make old jobs more urgent with `job.changePriority()`.',
    lesson: '/production/starvation/#low-priority-jobs-wait-for-hours',
  };
}

function startedAfter(time: number, { starts, keys }: Facts): SnapshotJob[] {
  // A bulk add can push every start out of the sampled events.
  const started = [
    ...starts.filter(({ at }) => at >= time).map(({ job }) => job),
    ...[...keys.active.jobs, ...keys.completed.jobs].filter(({ processedOn = 0 }) => processedOn >= time),
  ];
  return [...new Map(started.map((job) => [job.id, job])).values()];
}

function arrivalTime(job: SnapshotJob): number {
  return job.timestamp === undefined ? (job.queuedAt ?? -Infinity) : job.timestamp + (job.delay ?? 0);
}
