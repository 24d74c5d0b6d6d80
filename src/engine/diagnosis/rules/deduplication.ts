import { MINUTE } from '#lib/time.ts';
import { countEvents } from '../facts/events.ts';
import { dueTime } from '../facts/jobs.ts';
import type { Job, ObservedQueue } from '../facts/types.ts';
import { duration, jobCode } from '../format.ts';
import { LESSONS } from '../lessons.ts';
import type { Finding } from './finding.ts';
import { LONG_WAIT } from './waiting.ts';

/** Most throttles and debounces let a job through more often than this. */
const BRIEF_HOLD = 2 * MINUTE;
/** Few are meant to stop a whole queue for this long. */
const LONG_HOLD = 30 * MINUTE;

/** Finds deduplication that has dropped every recent add, and that will drop the next one too. */
export function droppedAdds({ now, activity }: ObservedQueue): Finding | undefined {
  const { deduplicated, events, history = [] } = activity;
  if (!deduplicated || deduplicated.count < 2) return undefined;
  const { count, at, ttl, job, addedAt = events.oldest ?? at } = deduplicated;
  const hold = findHold(job, ttl, now);
  const quietFor = now - addedAt;
  // A few drops in a row are normal while other jobs keep arriving.
  if (!hold || (quietFor < LONG_WAIT && countEvents(history, 'added') > 1)) return undefined;
  const heldFor = now - Math.min(addedAt, job.timestamp ?? now) + hold.remaining;
  if (heldFor < BRIEF_HOLD) return undefined;
  // Jobs have started after a gap like this before, so the throttle is probably working as intended.
  const isUsualGap = quietFor < 1.5 * (events.longestGap ?? 0);
  return {
    severity: heldFor >= LONG_HOLD && count >= 3 && !isUsualGap ? 'warning' : 'note',
    isAside: heldFor < LONG_HOLD && isUsualGap,
    title: `Deduplication ${job.missing && ttl === -1 ? 'may still be' : 'is'} dropping new jobs, because job ${jobCode(job.id)} holds their id.`,
    value: `The last ${count} adds were dropped`,
    jobs: [job],
    evidence: [
      `The last ${count} adds were dropped by the \`deduplication\` option, most recently ${duration(now - at)} before the snapshot. \`add()\` returns normally, but creates nothing.`,
      `Job ${jobCode(job.id)} holds the id of the latest one. ${hold.reason}`,
      'This is expected if you want only one job for each id in that time.',
    ],
    fix: 'If these jobs should run, use a shorter `ttl` or `delay`, or a deduplication id that differs for different work. That doesn’t release an id that is already held, so the linked note shows how to let the next job through. Only your own records show which jobs were dropped.',
    lesson: LESSONS.deduplication,
  };
}

/** For how many more ms a job will hold its id. Undefined if it has let go, or will as soon as a worker finishes it. */
function findHold(job: Job, ttl: number | undefined, now: number): { remaining: number; reason: string } | undefined {
  if (ttl === undefined || ttl === -2) return undefined;
  if (ttl >= 0)
    return {
      remaining: ttl,
      reason: `Its \`ttl\` has ${duration(ttl)} left, and applies even after the job has finished.`,
    };
  if (job.missing)
    return {
      remaining: Infinity,
      reason:
        'The job no longer exists, but its deduplication key has no expiry. BullMQ releases the id on the next add, but before 6.3.7 it keeps dropping jobs until you remove the key.',
    };
  if (job.finishedOn)
    return { remaining: Infinity, reason: 'The job has finished, but its deduplication key never expires.' };
  const remaining = dueTime(job) - now;
  return remaining > 0
    ? { remaining, reason: `It is delayed for another ${duration(remaining)}, and keeps the id until it finishes.` }
    : undefined;
}
