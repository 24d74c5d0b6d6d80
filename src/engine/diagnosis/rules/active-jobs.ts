/** Rules about active jobs whose workers have died, frozen or hung. */
import { HOUR, MINUTE, SECOND } from '#lib/time.ts';
import { quantity } from '#lib/words.ts';
import { REACTION_TIME, SAME_SCRIPT } from '../facts/waits.ts';
import { countEvents } from '../facts/events.ts';
import { isLocked, latest, readyJobs } from '../facts/jobs.ts';
import type { Job, ObservedQueue, QueueFacts } from '../facts/types.ts';
import { duration, examples, jobCode, jobsAre, names } from '../format.ts';
import { LESSONS } from '../lessons.ts';
import { CONFIRM, describeLoad, describeOverdue, describeStalledCheck, describeWait } from './evidence.ts';
import { lowerWithAge } from './failures.ts';
import type { Finding } from './finding.ts';
import { HARMFUL_WAIT, LONG_WAIT, PROMPT_WAIT, WAITING } from './waiting.ts';

const DEFAULT_LOCK = 30 * SECOND;
/** A default lock is renewed before half of it has run out. */
const LOW_LOCK = DEFAULT_LOCK / 2 - REACTION_TIME;
/** With too few finished jobs to compare with, only a run this long is certainly wrong. */
const ENDLESS_RUN = 6 * HOUR;

export function stalled(queue: QueueFacts): Finding | undefined {
  const { count, jobs: active } = queue.keys.active;
  const jobs = active.filter(({ lockTtl }) => lockTtl === -2);
  if (jobs.length === 0) return undefined;
  const isConfirmed = jobs.some(({ isUnconfirmed }) => !isUnconfirmed);
  const subject = jobs.length === 1 ? 'An active job' : 'Active jobs';
  const alternative = queue.activity ? 'may be starting a retry' : 'may have finished between the commands';
  return {
    severity: isConfirmed ? 'problem' : 'warning',
    title: isConfirmed
      ? `${subject} ${jobs.length === 1 ? 'has' : 'have'} stalled.`
      : `${subject} may have stalled, or ${alternative}.`,
    value: `${jobsAre(jobs.length)} active without a lock`,
    jobs,
    evidence: [
      `${jobsAre(jobs.length)} active without a lock: ${names(jobs)}.`,
      count > active.length && `Only ${active.length} of the active jobs were checked.`,
      'A lock expires when its worker dies, loses its connection or blocks the event loop.',
      describeStalledCheck(queue),
      !isConfirmed && 'Read `active` again to see whether the same jobs are still there.',
    ],
    fix: `${queue.hasLock ? 'Unless it uses `skipStalledCheck`, the worker that holds the other jobs' : 'Make sure that a worker is running without `skipStalledCheck`. It'} will requeue stalled jobs in about a minute, so they may run twice. Then look for crashes or CPU-heavy handlers.`,
    lesson: LESSONS.stuckActive,
  };
}

export function lockNotRenewed(queue: ObservedQueue): Finding | undefined {
  const { hasStalledCheck, lastStart, lastFinish, stuckFor } = queue.activity;
  const expiring = queue.keys.active.jobs.filter(({ lockTtl = -2 }) => lockTtl >= 0 && lockTtl < LOW_LOCK);
  const neverRenewed = expiring.filter((job) => hasOriginalLock(job, queue));
  // Once a lock has been renewed, a dead worker looks the same as a live one with a short `lockDuration`.
  const isSilent = !hasStalledCheck && queue.now - Math.max(lastStart, lastFinish) > DEFAULT_LOCK - LOW_LOCK;
  const jobs = neverRenewed.length === 0 && isSilent ? expiring : neverRenewed;
  if (!jobs[0]) return undefined;
  return {
    severity: jobs === neverRenewed || stuckFor >= DEFAULT_LOCK ? 'warning' : 'note',
    title:
      jobs === neverRenewed
        ? 'A worker seems to have died or frozen during a job.'
        : 'A worker may be using a short lock, or it may have died during a job.',
    value: 'A lock has not been renewed',
    jobs,
    evidence: [
      `The lock on job ${jobCode(jobs[0].id)} expires in ${duration(jobs[0].lockTtl!)}. With the default \`lockDuration\`, a live worker would have renewed it by now.`,
      CONFIRM,
    ],
    fix: 'Check whether the worker crashed or is blocking its event loop. If the lock expires, the job stalls and another worker can run it again.',
    lesson: '/production/stalled-jobs/#why-recovery-takes-about-a-minute',
  };
}

/** Whether the job’s lock expires one default `lockDuration` after the job started. */
function hasOriginalLock({ id, lockTtl = 0, processedOn = Infinity }: Job, { now, activity }: ObservedQueue): boolean {
  const lockedAt = now + lockTtl - DEFAULT_LOCK;
  const start = activity.hasAllOutcomes && activity.starts.find(({ job }) => job.id === id);
  // `processedOn` comes from the worker’s clock, so it needs a wider margin.
  return start ? Math.abs(lockedAt - start.at) < SAME_SCRIPT : Math.abs(lockedAt - processedOn) < REACTION_TIME / 2;
}

/** Finds jobs that have gone much longer than usual without finishing or reporting progress. */
export function longRunning(queue: ObservedQueue): Finding | undefined {
  const { now, keys, activity } = queue;
  const { starts, events, longestRun, longestWait, outcomes } = activity;
  const usual = longestRun ?? 0;
  const successes = countEvents(outcomes, 'completed');
  const startOf = (job: Job): number => starts.find((start) => start.job.id === job.id)?.at ?? job.processedOn ?? now;
  const jobs = keys.active.jobs.filter((job) => {
    const patience = job.hasProgress || longestRun === undefined ? MINUTE : 5 * SECOND;
    return (
      isLocked(job) &&
      now - latest([startOf(job), job.progressAt]) >= Math.max(patience, (successes < 20 ? 3 : 2) * usual)
    );
  });
  if (!jobs[0]) return undefined;

  // Progress that wasn’t sampled may have come just before the oldest event that was.
  const silence = latest(
    jobs.map((job) => now - latest([startOf(job), job.progressAt ?? (job.hasProgress ? events.oldest : undefined)])),
  );
  const isFarTooLong =
    silence >= (successes >= 5 ? Math.max(DEFAULT_LOCK, 10 * usual) : Math.max(ENDLESS_RUN, 10 * usual));
  const isHarmful = isFarTooLong && longestWait >= LONG_WAIT && (jobs.length > 1 || silence >= HARMFUL_WAIT);
  const isLikely = silence >= HARMFUL_WAIT || (isFarTooLong && longestWait >= PROMPT_WAIT);
  // While no other job is running, these jobs are the reason for any wait, whether they are hung or just slow.
  const isBlocking = jobs.length === keys.active.jobs.length && silence >= LONG_WAIT;
  const [subject, verb] = jobs.length === 1 ? ['Job', 'has'] : ['Jobs', 'have'];
  return {
    severity: isHarmful ? 'problem' : isLikely ? 'warning' : 'note',
    title: `${subject} ${names(jobs)} ${verb} been active for ${jobs.length > 1 ? 'at least ' : ''}${duration(now - latest(jobs.map(startOf)))}${isLikely ? ' and may be hung' : ''}.`,
    value: `${quantity(jobs.length, 'job')} ${verb} run for a long time without progress`,
    jobs,
    supersedes: isBlocking ? [...WAITING, 'concurrency', 'starved', 'overtaken'] : [],
    evidence: [
      `The snapshot shows no recent progress from ${jobs.length === 1 ? 'it' : 'them'}.`,
      longestRun !== undefined && `The slowest job that finished recently took ${duration(longestRun)}.`,
      describeLoad(queue),
      describeWait(queue),
      describeOverdue(queue),
      'A hung job keeps its slot, and doesn’t stall as long as its worker renews the lock. A worker that has just died looks the same until the lock expires.',
    ],
    fix: 'If they are hung, kill the worker that holds them, because `worker.close()` would wait for ever. Its active jobs then run again, so check first that repeating them is safe. Add a timeout to the handler too. If they are just slow, call `job.updateProgress()` as they go, and give other jobs enough `concurrency`.',
    lesson: LESSONS.stuckActive,
  };
}

export function recentlyStalled(queue: ObservedQueue): Finding | undefined {
  const { now, keys, activity } = queue;
  const lastSuccess = activity.events.completed ?? keys.completed.jobs[0]?.finishedOn ?? 0;
  const isRecent = (time = -Infinity): boolean => time > lastSuccess || now - time < HOUR;
  const failed = keys.failed.jobs.filter(({ finishedOn }) => isRecent(finishedOn));
  const started = activity.starts.filter(({ at }) => isRecent(at)).map(({ job }) => job);
  const jobs = [...readyJobs(queue), ...keys.active.jobs, ...started, ...failed].filter(({ stalls }) => stalls);
  if (jobs.length === 0 && !isRecent(activity.events.stalled)) return undefined;
  // By default, a job fails when it stalls for the second time.
  const isFailing = failed.some(({ stalls = 0, finishedOn = 0 }) => stalls > 1 && finishedOn > lastSuccess);
  return {
    severity: isFailing ? lowerWithAge('problem', now - failed[0]!.finishedOn!) : 'warning',
    title: isFailing ? 'Jobs have failed after stalling repeatedly.' : 'Jobs have stalled and may have run twice.',
    value: 'Jobs have stalled recently',
    explains: isFailing ? ['no-lock', 'lock-not-renewed', 'failing', 'earlier-failures', 'postponed'] : [],
    evidence: [
      jobs.length > 0
        ? `The stalled check found jobs without a lock, including ${examples(jobs)}.`
        : `A job stalled ${duration(now - activity.events.stalled!)} before the snapshot.`,
      isFailing && `${jobsAre(keys.failed.count)} in \`failed\`.`,
    ],
    fix: 'Look for worker crashes, deploys that skip `worker.close()`, and handlers that block the event loop.',
    lesson: LESSONS.stallLimit,
  };
}
