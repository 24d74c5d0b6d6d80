import type { Snapshot } from '../snapshot/schema.ts';
import { readyJobs, type Facts, type Finding } from './facts.ts';
import { names } from './phrases.ts';

type Scheduler = Snapshot['schedulers'][number];

export function deadScheduler(facts: Facts): Finding | undefined {
  const dead = facts.schedulers.filter((scheduler) => hasNoPendingJob(scheduler, facts) && !hasEnded(scheduler, facts));
  if (dead.length === 0) return undefined;
  // Legacy entries don’t store their limit, and a cron pattern may have no run left before its end date.
  const mayHaveEnded = dead.every(({ ic, endDate, every }) => ic === undefined || (endDate && !every));
  const leftovers = dead.filter(({ job }) => !job.missing).map(({ job }) => `${facts.queue}:${job.id}`);
  return {
    severity: mayHaveEnded ? 'warning' : 'problem',
    title: 'A job scheduler has stopped producing jobs.',
    evidence: [
      `The \`repeat\` set lists ${names(dead.map(({ id }) => id))} with no pending job.`,
      'A worker creates the next job when it starts the current one, so a schedule can’t continue once that job is gone.',
      leftovers.length > 0 && `A leftover job hash remains at ${names(leftovers)}.`,
      mayHaveEnded && 'This is expected if the schedule has had its last run before a `limit` or `endDate`.',
      facts.schedulersTruncated && `Only the earliest ${facts.schedulers.length} schedulers were checked.`,
    ],
    fix: 'Call `queue.upsertJobScheduler()` again with the same id. If it reports that the job id already exists, delete that job’s leftover hash first. On older versions, add the repeatable job again.',
    lesson: '/r4-02/#how-the-next-job-is-scheduled',
  };
}

export function endedScheduler(facts: Facts): Finding | undefined {
  const ended = facts.schedulers.filter((scheduler) => hasNoPendingJob(scheduler, facts) && hasEnded(scheduler, facts));
  if (ended.length === 0) return undefined;
  return {
    severity: 'note',
    title: 'A job scheduler has reached its limit or end date.',
    evidence: [`No more jobs will be created for ${names(ended.map(({ id }) => id))}.`],
    lesson: '/r4-02/start-to-start/#start-dates-end-dates-and-limits',
  };
}

function hasNoPendingJob({ job, ic, score }: Scheduler, facts: Facts): boolean {
  const { wait, paused, prioritized, active, delayed } = facts.keys;
  const isFullySampled = [wait, paused, prioritized, active].every(({ truncated }) => !truncated);
  const sampled = [...readyJobs(facts), ...active.jobs, ...delayed.jobs];
  if (job.score !== undefined) return job.missing === true;
  // The id of a legacy repeatable job contains an MD5 hash, so only its time can be matched.
  if (ic === undefined)
    return (
      isFullySampled && !delayed.truncated && active.count === 0 && !sampled.some(({ id }) => id.endsWith(`:${score}`))
    );
  return job.missing || job.finishedOn !== undefined || (isFullySampled && !sampled.some(({ id }) => id === job.id));
}

function hasEnded({ ic = 0, limit = Infinity, endDate = Infinity }: Scheduler, { now }: Facts): boolean {
  return ic >= limit || endDate <= now;
}
