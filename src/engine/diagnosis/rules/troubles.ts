import { DAY, MINUTE, SECOND } from '#lib/time.ts';
import { isBelievable, MAX_PRIORITY, plainTime, unpackPrioritized, type ScoreMeaning } from '#engine/queue/index.ts';
import { RESCHEDULE_JOBS } from '../advice.ts';
import type { Diagnosis } from '../diagnosis.ts';
import type { Job } from '../facts/types.ts';
import { LESSONS } from '../lessons.ts';
import { hasOtherFormat, isFractional, QUARTER, type ScoredKey } from './score-formats.ts';

export type TroubleName = keyof typeof TROUBLES;

/** A job with NaN for an unknown score or due time. */
export type ScoredJob = Job & { readonly score: number; readonly dueAt: number };

export interface ScoreCheck {
  /** The meanings of the scores that it applies to, or `jobs` for any key of unfinished jobs. */
  readonly scopes: readonly (ScoreMeaning | 'jobs' | 'due-times')[];
  /** Completes “The job `a` …” and “The jobs `a` and `b` …”. */
  readonly predicate: readonly [singular: string, plural: string];
  readonly severity: Diagnosis['severity'];
  readonly fix?: string;
  readonly affects: (job: ScoredJob, key: ScoredKey, index: number) => boolean;
}

export interface Trouble {
  readonly title: string;
  readonly why: string;
  /** The lesson that explains it. */
  readonly href: string;
  /** Missing if a rule of the same name finds it. */
  readonly check?: ScoreCheck;
}

/** From here on, a double cannot represent odd integers. */
const PRECISION_LIMIT = 2 ** 53;
/** A grace period, which allows for the time it takes to copy and paste. */
export const MAX_LATENESS = MINUTE;
/** Yearly reminders are common, but little is scheduled further ahead. */
const FAR_AHEAD = 2 * 365 * DAY;

/** Whether a delay is, to within a day, the time at which the job was added, in seconds. That comes to about 3 weeks. */
export const isTimeInSeconds = ({ delay = 0, timestamp = Infinity }: Pick<Job, 'delay' | 'timestamp'>): boolean =>
  delay % MINUTE !== 0 && delay * SECOND >= timestamp - SECOND && delay * SECOND <= timestamp + DAY;

/** The faults that are marked on single jobs. Their names are released anchors on the inspector’s page. */
export const TROUBLES = {
  overdue: {
    title: 'Overdue',
    why: 'A job that stays in `delayed` for more than a minute after its due time usually means that the workers are down, busy or rate-limited. A worker with a slow clock has the same effect.',
    href: '/field-notes/nobody-fires/',
    check: {
      scopes: ['delayed', 'due-times'],
      predicate: ['is overdue', 'are overdue'],
      severity: 'problem',
      fix: 'Check that a worker is running with the same queue name and prefix as the producer, and that it isn’t busy or held back by a pause or a limit.',
      // A raw timestamp decodes to 1970, so its lateness is meaningless.
      affects: ({ score, dueAt, readyAt = dueAt }, { now, meaning }) =>
        score >= 0 && readyAt < now - MAX_LATENESS && !(meaning === 'delayed' && plainTime(score)),
    },
  },
  'no-hash': {
    title: 'Missing job data',
    why: 'If a job’s id is still in the queue after its hash has been deleted, BullMQ’s Node worker runs the job anyway, with no name and with `data` set to `{}`.',
    href: LESSONS.evicted,
  },
  'no-lock': {
    title: 'Missing lock',
    why: 'If a job is still active after its lock has gone, its worker has probably crashed or frozen. The stalled-job check will move it back to `wait`. It will then run again, or fail if it has stalled too many times.',
    href: LESSONS.stuckActive,
  },
  'no-next-run': {
    title: 'Missing next run',
    why: 'The scheduler is listed in `repeat`, but the job for its next run is gone. Each run is scheduled when a worker picks up the previous one, so nothing more will run until you recreate the scheduler.',
    href: LESSONS.lostSchedule,
  },
  'late-schedule': {
    title: 'Late scheduled run',
    why: 'No worker has picked up the scheduler’s next job, which is more than a minute late. The job may still be waiting, or it may have been deleted, which stops the schedule. A schedule that has ended normally can also look like this.',
    href: LESSONS.lostSchedule,
  },
  'timestamp-as-delay': {
    title: 'Timestamp used as a delay',
    why: 'The `delay` option is the number of milliseconds to wait. A due time such as `Date.now() + 60000` makes the job wait for more than 50 years.',
    href: LESSONS.reschedule,
    check: {
      scopes: ['delayed'],
      predicate: ['seems to have a timestamp as its delay', 'seem to have timestamps as their delays'],
      severity: 'problem',
      fix: `Pass \`dueTime - Date.now()\` as the delay. ${RESCHEDULE_JOBS}`,
      affects: ({ dueAt, delay = 0 }, { now }) => isBelievable(Number.isNaN(dueAt) ? delay : dueAt - now),
    },
  },
  'seconds-as-delay': {
    title: 'Unix time in seconds used as a delay',
    why: 'The delay is almost exactly the Unix time, in seconds, at which the job was added. Read as milliseconds, that number makes the job wait for about three weeks.',
    href: LESSONS.reschedule,
    check: {
      scopes: ['delayed'],
      predicate: ['may have a time in seconds as its delay', 'may have times in seconds as their delays'],
      severity: 'warning',
      fix: `Pass the number of milliseconds to wait. ${RESCHEDULE_JOBS}`,
      affects: (job, { now }) => isTimeInSeconds(job) && job.dueAt > now + DAY,
    },
  },
  'far-ahead': {
    title: 'Due years from now',
    why: 'Few jobs are meant to wait for more than two years. The likely cause is a delay in the wrong unit, such as milliseconds that were multiplied by 1,000 again.',
    href: LESSONS.reschedule,
    check: {
      scopes: ['delayed'],
      predicate: ['is due years from now', 'are due years from now'],
      severity: 'warning',
      fix: `If that isn’t intended, pass the delay or interval in milliseconds. ${RESCHEDULE_JOBS}`,
      affects: ({ dueAt }, { now }) => dueAt - now > FAR_AHEAD && isBelievable(dueAt) && !isBelievable(dueAt - now),
    },
  },
  'raw-timestamp': {
    title: 'Raw timestamp',
    why: 'The score is a plain Unix timestamp in seconds or milliseconds, but BullMQ expects milliseconds × 4096. It reads this score as a date in January 1970, so the job is due immediately.',
    href: LESSONS.dueTime,
    check: {
      scopes: ['delayed'],
      predicate: ['has a raw timestamp as its score', 'have raw timestamps as their scores'],
      severity: 'problem',
      fix: 'Add delayed jobs with `queue.add()` instead of writing to the set directly.',
      affects: ({ score }) => plainTime(score) !== undefined,
    },
  },
  'two-kinds': {
    title: 'Mixed score formats',
    why: 'This score looks like a time, but other scores in the set use a different unit or aren’t times at all. Two programs are probably writing to the same key in different formats.',
    href: '/r4/#from-a-delayed-queue-to-a-priority-queue',
    check: {
      scopes: ['prioritized', 'seconds', 'milliseconds', 'microseconds', 'nanoseconds'],
      predicate: ['has a score in a different format', 'have scores in a different format'],
      severity: 'warning',
      fix: 'Use the same score format in every program that writes to this key.',
      affects: ({ score }, key) => hasOtherFormat(key, score),
    },
  },
  'no-date': {
    title: 'Implausible due time',
    why: 'The job is due after the year 2100. The likely cause is adding a string to a number: `Date.now() + "60000"` is about five million years from now. A timestamp in microseconds has a similar effect.',
    href: LESSONS.reschedule,
    check: {
      scopes: ['delayed'],
      predicate: ['is due after the year 2100', 'are due after the year 2100'],
      severity: 'problem',
      fix: `Convert delays to numbers. ${RESCHEDULE_JOBS}`,
      affects: ({ dueAt }, { now }) =>
        dueAt > now && dueAt < Infinity && !isBelievable(dueAt) && !isBelievable(dueAt - now),
    },
  },
  'after-2039': {
    title: 'Due time too large',
    why: 'From 15:47:35.552 UTC on 7 September 2039, delayed scores are 2⁵³ or more. At that size, a 64-bit float can’t represent odd integers. Jobs due in the same millisecond get the same score, so they can run out of order.',
    href: '/field-notes/after-2039/',
    check: {
      scopes: ['delayed'],
      predicate: ['is due too far ahead for an exact score', 'are due too far ahead for exact scores'],
      severity: 'note',
      affects: ({ score, dueAt }, { now }) =>
        score >= PRECISION_LIMIT && isBelievable(dueAt) && !isBelievable(dueAt - now),
    },
  },
  'tier-past-2-21': {
    title: 'Priority number too large',
    why: 'A priority above 2,097,151 gives a score of 2⁵³ or more. At that size, a 64-bit float can’t represent odd integers. Consecutive jobs can get the same score and run out of order.',
    href: '/field-notes/tier-past-2-21/',
    check: {
      scopes: ['prioritized'],
      predicate: ['has a priority above 2,097,151', 'have priorities above 2,097,151'],
      severity: 'warning',
      fix: 'Cap priorities at 2,097,151.',
      affects: ({ score }) => unpackPrioritized(score).tier > MAX_PRIORITY,
    },
  },
  'counter-wrap': {
    title: 'Wrapped arrival counter',
    why: 'Jobs with the same priority have both high and low arrival numbers, so the counter has probably reached 2³² and wrapped around to 0. The jobs with low numbers were added later, but they will run first.',
    href: '/field-notes/counter-wrap/',
    check: {
      scopes: ['prioritized'],
      predicate: ['may overtake older jobs', 'may overtake older jobs'],
      severity: 'warning',
      fix: 'Let the workers empty `prioritized`, which resets the counter.',
      affects: ({ score }, key) => {
        const { tier, arrival } = unpackPrioritized(score);
        return arrival < QUARTER && key.wrapped.has(tier) && !isFractional(key, score);
      },
    },
  },
  'equal-scores': {
    title: 'Equal scores',
    why: 'Two or more jobs have the same score. Redis breaks the tie by sorting their ids in lexicographic order, so `10` comes before `9`.',
    href: '/field-notes/equal-scores/',
    check: {
      scopes: ['delayed', 'prioritized'],
      predicate: ['has a tied score', 'have tied scores'],
      severity: 'note',
      // Huge scores tie because they are imprecise, which other checks explain.
      affects: ({ score }, { jobs }, index) =>
        score < PRECISION_LIMIT && (score === jobs[index - 1]?.score || score === jobs[index + 1]?.score),
    },
  },
  'never-due': {
    title: 'Never due',
    why: 'The score is negative or infinite. Workers only look for scores between 0 and the current time, so they will never find this job.',
    href: LESSONS.reschedule,
    check: {
      scopes: ['delayed'],
      predicate: ['will never become due', 'will never become due'],
      severity: 'problem',
      fix: `Find the code that wrote this score. ${RESCHEDULE_JOBS}`,
      affects: ({ score }) => score < 0 || score === Infinity,
    },
  },
  'negative-priority': {
    title: 'Negative priority',
    why: 'BullMQ’s Node client doesn’t reject negative priorities. The job runs ahead of priority 1, but still behind jobs with no priority.',
    href: LESSONS.oddPriorities,
    check: {
      scopes: ['prioritized'],
      predicate: ['has a negative priority', 'have negative priorities'],
      severity: 'note',
      affects: ({ score }) => score < 0,
    },
  },
  'fractional-priority': {
    title: 'Fractional priority',
    why: '`changePriority()` doesn’t reject fractions. With a priority of 1.3, for example, the 0.3 becomes a very large arrival number, so the job runs after all the jobs with priority 1.',
    href: LESSONS.oddPriorities,
    check: {
      scopes: ['prioritized'],
      predicate: ['has a fractional priority', 'have fractional priorities'],
      severity: 'note',
      affects: ({ score }, key) => isFractional(key, score),
    },
  },
  'bytes-lost': {
    title: 'Garbled job id',
    why: 'The id contains the replacement character U+FFFD, which suggests that bytes that weren’t valid UTF-8 were lost when you copied it. To keep every byte, use redis-cli’s quoted output or `--csv` instead of `--raw` or `--json`.',
    href: '/r4-03/fifo-within-a-tier/',
    check: {
      scopes: ['jobs'],
      predicate: ['has a garbled id', 'have garbled ids'],
      severity: 'note',
      affects: ({ id }) => id.includes('\xef\xbf\xbd'),
    },
  },
} satisfies Record<string, Trouble>;
