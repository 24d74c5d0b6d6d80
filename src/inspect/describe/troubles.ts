import { plainTime, type ScoreMeaning } from '#emq/score-meaning.ts';
import { MAX_PRIORITY, unpackPrioritized } from '#emq/scores.ts';
import type { KeyListing } from '../model/key-listing.ts';
import type { Diagnosis } from '../diagnosis.ts';
import {
  dueAt,
  hasEnded,
  hasLeft,
  hasOtherFormat,
  isFractional,
  isImplausiblyLate,
  mayHaveNextRun,
  QUARTER,
  scoreAt,
  type ExaminedKey,
} from './element-checks.ts';

export type TroubleName = keyof typeof TROUBLES;

/** A check applies to scores with a given meaning, or to certain keys. */
type Scope = ScoreMeaning | 'active' | 'repeat' | 'jobs' | 'due-times';

export interface Trouble {
  readonly scopes: readonly Scope[];
  readonly title: string;
  /** Completes “The job `a` …” and “The jobs `a` and `b` …”. */
  readonly predicate: readonly [singular: string, plural: string];
  readonly severity: Diagnosis['severity'];
  readonly why: string;
  readonly fix?: string;
  /** The lesson that explains it. */
  readonly href: string;
  /** Whether the element at this index is affected. */
  readonly affects: (key: ExaminedKey, index: number) => boolean;
}

/** From here on, a double cannot represent odd integers. */
const PRECISION_LIMIT = 2 ** 53;
/** A grace period in ms, which allows for the time it takes to copy and paste. */
const MAX_LATENESS = 60_000;
/** Keys whose members are unfinished jobs. */
const JOB_PARTS: ReadonlySet<string> = new Set(['wait', 'paused', 'active', 'delayed', 'prioritized']);

/** The checks run on each element. Their names are released anchors on the inspector’s page. */
export const TROUBLES = {
  overdue: {
    scopes: ['delayed', 'due-times'],
    title: 'Overdue',
    predicate: ['is overdue', 'are overdue'],
    severity: 'problem',
    why: 'A job that stays in `delayed` for more than a minute after its due time usually means that the workers are down, busy or rate-limited. A worker with a slow clock has the same effect.',
    fix: 'Keep a worker running with the same queue name and prefix as the producer.',
    href: '/field-notes/#nobody-fires',
    affects: (key, index) => scoreAt(key, index) >= 0 && dueAt(key, index) < key.now - MAX_LATENESS,
  },
  'no-hash': {
    scopes: ['jobs'],
    title: 'Missing job data',
    predicate: ['has no data', 'have no data'],
    severity: 'problem',
    why: 'If a job’s id is still in the queue after its hash has been deleted, BullMQ’s Node worker runs the job anyway, with no name and with `data` set to `{}`.',
    fix: 'Only delete jobs with `job.remove()`. If Redis is evicting keys, make room and then set its policy to `noeviction`.',
    href: '/field-notes/#jobs-vanish',
    affects: ({ queue, elements }, index) => queue!.job(elements[index]!.member)?.exists === false,
  },
  'no-lock': {
    scopes: ['active'],
    title: 'Missing lock',
    predicate: ['is active but has no lock', 'are active but have no lock'],
    severity: 'problem',
    why: 'If a job is still active after its lock has gone, its worker has probably crashed or frozen. The stalled-job check will move it back to `wait`. It will then run again, or fail if it has stalled too many times.',
    fix: 'Make sure that a worker is running without `skipStalledCheck`.',
    href: '/production/stalled-jobs/#jobs-are-stuck-in-active',
    affects: ({ queue, elements }, index) => queue!.lock(elements[index]!.member)?.exists === false,
  },
  'no-next-run': {
    scopes: ['repeat'],
    title: 'Missing next run',
    predicate: ['has no next run', 'have no next run'],
    severity: 'problem',
    why: 'The scheduler is listed in `repeat`, but the job for its next run is gone. Each run is scheduled when a worker picks up the previous one, so nothing more will run until you recreate the scheduler.',
    fix: 'Remove the scheduler and any leftover hash of its job, then upsert the scheduler again.',
    href: '/field-notes/#zrem-kills-schedule',
    affects: (key, index) => !hasEnded(key, index) && !mayHaveNextRun(key, index),
  },
  'late-schedule': {
    scopes: ['repeat'],
    title: 'Late scheduled run',
    predicate: ['is late', 'are late'],
    severity: 'warning',
    why: 'No worker has picked up the scheduler’s next job, which is more than a minute late. The job may still be waiting, or it may have been deleted, which stops the schedule. A schedule that has ended normally can also look like this.',
    fix: 'Check that a worker is running and that the scheduler’s next job still exists.',
    href: '/field-notes/#zrem-kills-schedule',
    affects: (key, index) =>
      scoreAt(key, index) < key.now - MAX_LATENESS && !hasEnded(key, index) && mayHaveNextRun(key, index),
  },
  'raw-timestamp': {
    scopes: ['delayed'],
    title: 'Raw timestamp',
    predicate: ['has a raw timestamp as its score', 'have raw timestamps as their scores'],
    severity: 'problem',
    why: 'The score is a plain Unix timestamp in seconds or milliseconds, but BullMQ expects milliseconds × 4096. It reads this score as a date in January 1970, so the job is due immediately.',
    fix: 'Add delayed jobs with `queue.add()` instead of writing to the set directly.',
    href: '/r4-01/score-is-the-fire-time/',
    affects: (key, index) => plainTime(scoreAt(key, index)) !== undefined,
  },
  'two-kinds': {
    scopes: ['prioritized', 'seconds', 'milliseconds'],
    title: 'Mixed score formats',
    predicate: ['has a score in a different format', 'have scores in a different format'],
    severity: 'warning',
    why: 'This score looks like a time, but other scores in the set use a different unit or aren’t times at all. Two programs are probably writing to the same key in different formats.',
    fix: 'Use the same score format in every program that writes to this key.',
    href: '/r4/#from-a-delayed-queue-to-a-priority-queue',
    affects: (key, index) => hasOtherFormat(key, scoreAt(key, index)),
  },
  'no-date': {
    scopes: ['delayed'],
    title: 'Implausible due time',
    predicate: ['is due after the year 2100', 'are due after the year 2100'],
    severity: 'problem',
    why: 'The job is due after the year 2100. The likely cause is adding a string to a number: `Date.now() + "60000"` is about five million years from now.',
    fix: 'Convert delays to numbers, and reschedule affected jobs with `job.changeDelay()`.',
    href: '/field-notes/#interval-as-text',
    affects: (key, index) => isImplausiblyLate(key, index),
  },
  'after-2039': {
    scopes: ['delayed'],
    title: 'Due time too large',
    predicate: ['is due too far ahead for an exact score', 'are due too far ahead for exact scores'],
    severity: 'note',
    why: 'From 15:47:35.552 UTC on 7 September 2039, delayed scores are 2⁵³ or more. At that size, a 64-bit float can’t represent odd integers. Jobs due in the same millisecond get the same score, so they can run out of order.',
    href: '/field-notes/#after-2039',
    affects: (key, index) => scoreAt(key, index) >= PRECISION_LIMIT && !isImplausiblyLate(key, index),
  },
  'tier-past-2-21': {
    scopes: ['prioritized'],
    title: 'Priority number too large',
    predicate: ['has a priority above 2,097,151', 'have priorities above 2,097,151'],
    severity: 'warning',
    why: 'A priority above 2,097,151 gives a score of 2⁵³ or more. At that size, a 64-bit float can’t represent odd integers. Consecutive jobs can get the same score and run out of order.',
    fix: 'Cap priorities at 2,097,151.',
    href: '/field-notes/#tier-past-2-21',
    affects: (key, index) => unpackPrioritized(scoreAt(key, index)).tier > MAX_PRIORITY,
  },
  'counter-wrap': {
    scopes: ['prioritized'],
    title: 'Wrapped arrival counter',
    predicate: ['may overtake older jobs', 'may overtake older jobs'],
    severity: 'warning',
    why: 'Jobs with the same priority have both high and low arrival numbers, so the counter has probably reached 2³² and wrapped around to 0. The jobs with low numbers were added later, but they will run first.',
    fix: 'Let the workers empty `prioritized`, which resets the counter.',
    href: '/field-notes/#counter-wrap',
    affects: (key, index) => {
      const { tier, arrival } = unpackPrioritized(scoreAt(key, index));
      return arrival < QUARTER && key.wrapped.has(tier) && !isFractional(key, scoreAt(key, index));
    },
  },
  'equal-scores': {
    scopes: ['delayed', 'prioritized'],
    title: 'Equal scores',
    predicate: ['has a tied score', 'have tied scores'],
    severity: 'note',
    why: 'Two or more jobs have the same score. Redis breaks the tie by sorting their ids in lexicographic order, so `10` comes before `9`.',
    href: '/field-notes/#equal-scores',
    affects: (key, index) => {
      const score = scoreAt(key, index);
      return score === scoreAt(key, index - 1) || score === scoreAt(key, index + 1);
    },
  },
  'never-due': {
    scopes: ['delayed'],
    title: 'Never due',
    predicate: ['will never become due', 'will never become due'],
    severity: 'problem',
    why: 'The score is negative or infinite. Workers only look for scores between 0 and the current time, so they will never find this job.',
    fix: 'Set a valid delay with `job.changeDelay()`.',
    href: '/r4-01/zrangebyscore-promotion/',
    affects: (key, index) => scoreAt(key, index) < 0 || scoreAt(key, index) === Infinity,
  },
  'negative-priority': {
    scopes: ['prioritized'],
    title: 'Negative priority',
    predicate: ['has a negative priority', 'have negative priorities'],
    severity: 'note',
    why: 'BullMQ’s Node client doesn’t reject negative priorities. The job runs ahead of priority 1, but still behind jobs with no priority.',
    href: '/r4-03/packing-two-keys/#negative-fractional-and-ignored-priorities',
    affects: (key, index) => scoreAt(key, index) < 0,
  },
  'fractional-priority': {
    scopes: ['prioritized'],
    title: 'Fractional priority',
    predicate: ['has a fractional priority', 'have fractional priorities'],
    severity: 'note',
    why: '`changePriority()` doesn’t reject fractions. With a priority of 1.3, for example, the 0.3 becomes a very large arrival number, so the job runs after all the jobs with priority 1.',
    href: '/r4-03/packing-two-keys/#negative-fractional-and-ignored-priorities',
    affects: (key, index) => isFractional(key, scoreAt(key, index)),
  },
  'bytes-lost': {
    scopes: ['delayed', 'prioritized', 'jobs'],
    title: 'Garbled job id',
    predicate: ['has a garbled id', 'have garbled ids'],
    severity: 'note',
    why: 'The id contains the replacement character U+FFFD, which suggests that bytes that weren’t valid UTF-8 were lost when you copied it. To keep every byte, use redis-cli’s quoted output or `--csv` instead of `--raw` or `--json`.',
    href: '/r4-03/fifo-within-a-tier/',
    affects: ({ elements }, index) => elements[index]!.member.includes('\xef\xbf\xbd'),
  },
} satisfies Record<string, Trouble>;

const CHECKS = Object.entries(TROUBLES) as [TroubleName, Trouble][];

/** The checks that apply to a key. */
function checksFor({ meaning, part, set }: KeyListing): readonly [TroubleName, Trouble][] {
  // Outside a queue, a large score is not evidence of BullMQ’s format.
  if (!part && (meaning === 'delayed' || meaning === 'prioritized')) return [];
  const scopes = new Set<string | undefined>([meaning, part, part && JOB_PARTS.has(part) ? 'jobs' : undefined]);
  if (set?.overdueFix) scopes.add('due-times');
  return CHECKS.filter(([, trouble]) => trouble.scopes.some((scope) => scopes.has(scope)));
}

/** The troubles of the element at an index. */
export function troublesAt(key: ExaminedKey, index: number): readonly TroubleName[] {
  return checksFor(key)
    .filter(([, { affects }]) => affects(key, index) && !hasLeft(key, index))
    .map(([name]) => name);
}

/** The indices of the affected elements, for each trouble that occurs. */
export function findTroubles(key: ExaminedKey): ReadonlyMap<TroubleName, readonly number[]> {
  const all = [...key.elements.keys()];
  const found = checksFor(key).map(
    ([name, { affects }]) => [name, all.filter((index) => affects(key, index) && !hasLeft(key, index))] as const,
  );
  return new Map(found.filter(([, indices]) => indices.length > 0));
}
