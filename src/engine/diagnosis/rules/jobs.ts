/** Rules about jobs that are lost, ignored, blocked or kept. */
import { quantity } from '#lib/words.ts';
import { CLEAN_THEN_LIMIT } from '../advice.ts';
import { countEvents, countStreak, filterEvents } from '../facts/events.ts';
import { readyJobs } from '../facts/jobs.ts';
import type { ObservedQueue, QueueFacts } from '../facts/types.ts';
import { duration, examples, jobCode, jobsAre, names } from '../format.ts';
import { LESSONS } from '../lessons.ts';
import type { Finding } from './finding.ts';
import { TROUBLES } from './troubles.ts';
import { HARMFUL_WAIT } from './waiting.ts';

const MANY_FINISHED_JOBS = 10_000;

export function missingHash(queue: QueueFacts): Finding | undefined {
  const { keys, schedulers } = queue;
  // The scheduler rules report these jobs.
  const scheduled = new Set(schedulers.map(({ id, score }) => `repeat:${id}:${score}`));
  const jobs = [...readyJobs(queue), ...keys.delayed.jobs, ...keys.active.jobs].filter(
    ({ id, missing }) => missing && !scheduled.has(id),
  );
  if (jobs.length === 0) return undefined;
  const isConfirmed = jobs.some(({ isUnconfirmed }) => !isUnconfirmed);
  return {
    severity: isConfirmed ? 'problem' : 'warning',
    title: isConfirmed
      ? 'The queue lists jobs whose data is gone.'
      : 'Jobs may have lost their data, or may have been removed between the commands.',
    jobs,
    evidence: [
      `There is no job hash for ${names(jobs)}.`,
      TROUBLES['no-hash'].why,
      !isConfirmed && 'List the jobs again to see whether their ids are still there.',
    ],
    fix: 'Check for eviction and for code that deletes or expires job keys, and only delete jobs with `job.remove()`. Then add the lost jobs again from your own records.',
    lesson: LESSONS.evicted,
  };
}

export function duplicateAdds({ now, activity: { history = [], duplicate } }: ObservedQueue): Finding | undefined {
  const adds = filterEvents(history, 'added', 'duplicate');
  const [streak, ignored] = [countStreak(adds, 'duplicate'), countEvents(adds, 'duplicate')];
  const isCommon = ignored > 0 && ignored >= adds.length / 4;
  if (!duplicate || (streak < 2 && !isCommon)) return undefined;
  // Reusing the id of a job that has yet to run is a usual way to deduplicate.
  const { id, finishedOn = Infinity, missing, timestamp, delay } = duplicate.job;
  const isFinished = finishedOn <= duplicate.at || (!missing && timestamp === undefined);
  const summary = isCommon ? `${ignored} of the last ${adds.length} adds` : `The last ${streak} adds`;
  return {
    severity: isFinished && (isCommon ? ignored : streak) >= 3 ? 'warning' : 'note',
    // A delayed job can hold its id for long enough to swallow attempts to reschedule it.
    isAside: !isFinished && !delay,
    title: 'Recent adds were ignored as duplicates.',
    value: `${summary} were ignored`,
    evidence: [
      `${summary} used the id of an existing job, most recently ${duration(now - duplicate.at)} before the snapshot. \`add()\` returns normally, but creates nothing.`,
      isFinished
        ? `Job ${jobCode(id)} had already finished, and it blocks its id for as long as it is kept.`
        : `Job ${jobCode(id)} hadn’t finished yet, so this is expected if you use \`jobId\` to avoid duplicates.`,
    ],
    fix: 'If these jobs should run, give each one its own `jobId` or leave the option out, and add the ignored jobs again. To skip a job only while an equal one is pending, use the `deduplication` option.',
    lesson: LESSONS.duplicateIds,
  };
}

export function waitingChildren({ now, keys, runnable }: ObservedQueue): Finding | undefined {
  const { count, jobs: parents } = keys['waiting-children'];
  const [oldest] = parents;
  if (!oldest) return undefined;
  const blocked = parents.filter(({ failedChildren }) => failedChildren);
  const waited = now - (oldest.score ?? now);
  // Older snapshots don’t look at the children, so any failure since the parent was added may be one of them.
  const mayBeBlocked =
    oldest.failedChildren === undefined &&
    (keys.failed.jobs[0]?.finishedOn ?? 0) >= (oldest.timestamp ?? oldest.score!);
  if (blocked.length === 0 && !mayBeBlocked && waited < HARMFUL_WAIT) return undefined;
  const isIdle = runnable + keys.active.count === 0;
  return {
    severity: blocked.length > 0 || (mayBeBlocked && isIdle) ? 'warning' : 'note',
    title:
      blocked.length > 0
        ? 'Parent jobs are blocked by failed children.'
        : 'Parent jobs are waiting for their children.',
    value: `A parent has waited ${duration(waited)} for its children`,
    jobs: blocked,
    evidence: [
      `${jobsAre(count)} in \`waiting-children\`. Job ${jobCode(oldest.id)} has been there for ${duration(waited)}.`,
      blocked.length > 0
        ? `The parents with a failed child include ${examples(blocked)}.`
        : 'The children may be in other queues.',
      'By default, a failed child blocks its parent indefinitely.',
    ],
    fix: 'Find the children with `job.getDependencies()` and take a snapshot of their queue. Retry failed children rather than removing them, which would release the parent. In new flows, use `failParentOnFailure`.',
    lesson: LESSONS.stuckParent,
  };
}

export function finishedJobs({ keys: { completed, failed } }: QueueFacts): Finding | undefined {
  const total = completed.count + failed.count;
  if (total < MANY_FINISHED_JOBS) return undefined;
  return {
    severity: total < 10 * MANY_FINISHED_JOBS ? 'note' : 'warning',
    isAside: true,
    title: 'Finished jobs may be piling up.',
    evidence: [
      `The queue keeps ${quantity(total, 'job')} in \`completed\` and \`failed\`. By default, BullMQ never removes them.`,
    ],
    fix: CLEAN_THEN_LIMIT,
    lesson: LESSONS.memory,
  };
}
