import { group } from 'd3-array';
import { CHECK_ACTIVE_JOBS, END_SCHEDULE, RECREATE_SCHEDULER } from '../advice.ts';
import { repeatedJob } from '../facts/model/job-fields.ts';
import { findCopies } from '../facts/scheduler-copies.ts';
import type { QueueFacts } from '../facts/types.ts';
import { formatDue, keyCode, listJobs, names } from '../format.ts';
import { LESSONS } from '../lessons.ts';
import type { Finding } from './finding.ts';
import { CLOCK_DOUBTS } from './scores.ts';
import { MAX_LATENESS, TROUBLES } from './troubles.ts';
import { isPrompt } from './waiting.ts';

export function deadScheduler({ schedulers, activity }: QueueFacts): Finding | undefined {
  const dead = schedulers.filter(({ hasNextJob, hasEnded }) => hasNextJob === false && !hasEnded);
  if (dead.length === 0) return undefined;
  const lost = dead.filter((scheduler) => !scheduler.mayHaveEnded);
  const mayHaveEnded = lost.length === 0;
  const jobIds = lost.flatMap(({ id, score }) => (score ? `repeat:${id}:${score}` : []));
  const leftovers = dead.flatMap(({ leftoverKey }) => leftoverKey ?? []);
  return {
    severity: mayHaveEnded ? 'warning' : 'problem',
    title: `A job scheduler ${mayHaveEnded ? 'may have' : 'has'} stopped producing jobs.`,
    value: 'A scheduler has no next job',
    jobs: dead,
    evidence: [
      `The \`repeat\` set lists ${names(dead)} with no pending job.`,
      'A worker creates the next job when it starts the current one, so a schedule can’t continue once that job is gone.',
      jobIds.length > 0 && `The lost ${jobIds.length > 1 ? 'jobs are' : 'job is'} ${listJobs(jobIds)}.`,
      leftovers.length > 0 && `A leftover job hash remains at ${listJobs(leftovers, keyCode)}.`,
      mayHaveEnded &&
        `This is expected if the schedule has had its last run before a \`limit\` or \`endDate\`${activity ? '' : ', or if its job ran between the commands'}.`,
    ],
    fix: `Find out what deleted the job, or it will happen again. ${RECREATE_SCHEDULER}`,
    lesson: LESSONS.lostSchedule,
  };
}

export function lateScheduler(queue: QueueFacts): Finding | undefined {
  const { schedulers, now } = queue;
  const late = schedulers.filter(
    ({ score = now, hasNextJob, hasEnded }) => score < now - MAX_LATENESS && hasNextJob !== false && !hasEnded,
  );
  if (!late[0]) return undefined;
  const { score, clockDoubt } = late[0];
  return {
    // Behind slow jobs, a wait of a few minutes is normal.
    severity: queue.runnable > 0 && isPrompt(queue) ? 'note' : 'warning',
    isAside: true,
    title: `The scheduler${late.length > 1 ? 's' : ''} ${names(late)} ${clockDoubt ? 'may be' : late.length > 1 ? 'are' : 'is'} overdue.`,
    jobs: late,
    evidence: [
      `The next run ${formatDue(score!, now)}.`,
      TROUBLES['late-schedule'].why,
      !!clockDoubt && CLOCK_DOUBTS[clockDoubt],
    ],
    fix: queue.hasLock
      ? `${CHECK_ACTIVE_JOBS} Also check that the scheduler’s next job still exists.`
      : 'Check that a worker is free and that the scheduler’s next job still exists.',
    lesson: LESSONS.lostSchedule,
  };
}

/** A few failed runs are easily lost among the other jobs of a busy queue. */
export function failingScheduler({ schedulers, keys }: QueueFacts): Finding | undefined {
  const failures = group(keys.failed.jobs, ({ id }) => /^repeat:(.+):\d+$/s.exec(id)?.[1]);
  const failing = schedulers.filter(({ id, score = Infinity, every = Infinity }) => {
    const runs = failures.get(id)?.map((job) => Number(job.id.split(':').at(-1))) ?? [];
    const [last, previous] = runs.toSorted((a, b) => b - a);
    // The next run is at most one period after the last failure, so no run has succeeded since.
    return previous !== undefined && score - last! <= Math.min(every, last! - previous);
  });
  if (failing.length === 0) return undefined;
  return {
    severity: 'warning',
    title: `The latest runs of the scheduler${failing.length > 1 ? 's' : ''} ${names(failing)} have failed.`,
    value: 'A scheduled job keeps failing',
    evidence: [
      'The `failed` set holds its latest run and at least one before that. A failure doesn’t stop the schedule.',
    ],
    fix: 'Read `failedReason` on one of those jobs, and fix the cause before the next run.',
    lesson: LESSONS.failedJobs,
  };
}

export function severalSchedules({ schedulers }: QueueFacts): Finding | undefined {
  const duplicates = [...group(schedulers, ({ id }) => repeatedJob(id) ?? id).values()].find(
    ({ length }) => length > 1,
  );
  if (!duplicates) return undefined;
  return {
    severity: 'warning',
    title: 'Several schedules have the same job name.',
    evidence: [
      `Their keys are ${names(duplicates)}. Changing a job’s \`repeat\` options adds a schedule without removing the old one.`,
    ],
    fix: `Check whether you meant to keep all of them. ${END_SCHEDULE}`,
    lesson: LESSONS.removeScheduler,
  };
}

export function copiedSchedulers({ schedulers, now }: QueueFacts): Finding | undefined {
  const copies = findCopies(schedulers, now);
  if (!copies) return undefined;
  return {
    severity: 'note',
    title: `At least ${copies.length} schedulers may be running the same job.`,
    evidence: [
      `${names(copies)} have the same ${copies[0]!.every ? 'interval' : 'next run'}, and their ids differ only by what looks like a timestamp.`,
      'An upsert only replaces a scheduler with the same id, so an id that changes adds another schedule each time.',
    ],
    fix: `Compare their names and data with \`queue.getJobSchedulers()\`. If they are copies, choose one and use its id in your code from now on. ${END_SCHEDULE}`,
    lesson: LESSONS.removeScheduler,
  };
}

export function endedScheduler({ schedulers }: QueueFacts): Finding | undefined {
  const ended = schedulers.filter(({ hasNextJob, hasEnded }) => hasNextJob === false && hasEnded);
  if (ended.length === 0) return undefined;
  return {
    severity: 'note',
    isAside: true,
    title: 'A job scheduler has reached its limit or end date.',
    evidence: [`No more jobs will be created for ${names(ended)}.`],
    lesson: '/r4-02/start-to-start/#start-dates-end-dates-and-limits',
  };
}
