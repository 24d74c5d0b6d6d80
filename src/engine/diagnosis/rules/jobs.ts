/** Rules about jobs that are lost, ignored, replaced or kept. */
import { quantity } from '#lib/words.ts';
import { RESTORE_JOBS } from '../advice.ts';
import { countEvents, countStreak, countUnfinished, filterEvents } from '../facts/events.ts';
import { lostJobs } from '../facts/jobs.ts';
import type { ObservedQueue, QueueFacts } from '../facts/types.ts';
import { duration, jobCode, names } from '../format.ts';
import { LESSONS } from '../lessons.ts';
import type { Finding } from './finding.ts';
import { TROUBLES } from './troubles.ts';
import { LONG_WAIT } from './waiting.ts';

const MANY_FINISHED_JOBS = 10_000;

export function missingHash(queue: QueueFacts): Finding | undefined {
  const jobs = lostJobs(queue);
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
    fix: `First check for eviction and for code that deletes or expires job keys. ${RESTORE_JOBS}`,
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
    fix: 'If these jobs should run, give each one its own `jobId` from now on, or leave the option out. Only your own records show which were skipped. To skip a job only while an equal one is pending, use the `deduplication` option.',
    lesson: LESSONS.duplicateIds,
  };
}

/** Finds many adds that neither ran nor are still in the queue, at a time when no delayed job was promoted. */
export function replacedJobs({ now, keys, ready, activity }: ObservedQueue): Finding | undefined {
  const { history = [], events } = activity;
  const period = now - (events.oldest ?? now);
  const pending = ready + keys.active.count + keys.delayed.count + keys['waiting-children'].count;
  const gone = countUnfinished(history) - pending;
  const job = keys.delayed.jobs.find(({ delay = Infinity, queuedAt }) => queuedAt && 3 * delay <= period);
  if (gone < 10 || period < LONG_WAIT || !job || countEvents(history, 'promoted', 'promoted-early') > 0)
    return undefined;
  return {
    severity: 'note',
    title: 'Delayed jobs seem to be replaced or removed before they can run.',
    evidence: [
      `In the last ${duration(period)}, at least ${quantity(gone, 'job')} left the queue without finishing. None of the delayed jobs added in that time has run, although job ${jobCode(job.id)} has a delay of only ${duration(job.delay!)}.`,
      'A debounce never fires while adds keep arriving within its delay. This is expected if you cancel these jobs on purpose.',
    ],
    fix: 'Check whether these jobs use `deduplication` with `extend` and `replace`, and whether their adds ever pause for longer than the delay.',
    lesson: LESSONS.deduplication,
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
    fix: 'A snapshot can’t see retention settings, so check whether this number keeps growing. If it has levelled off, there is nothing to do. Otherwise, read the explanation before you clean up, because removing a job frees its id for a duplicate.',
    lesson: LESSONS.memory,
  };
}
