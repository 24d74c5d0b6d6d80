import { isBelievable, isTime, MANY_ADDS, meaningOf, plainTime, type ScoreMeaning } from '#emq/score-meaning.ts';
import { fireTime, MAX_PRIORITY, SCORES_PER_TIER, unpackPrioritized } from '#emq/scores.ts';
import type { ReadKey } from './read-key.ts';

/** A key that is looked at, at one moment. */
export interface Examined extends ReadKey {
  /** Unix time in ms. */
  readonly now: number;
  /** About how many arrivals have been counted. */
  readonly arrivals: number;
  /** The tiers in which the arrival counter has passed 2^32. */
  readonly wrapped: ReadonlySet<number>;
}

export type TroubleName = keyof typeof TROUBLES;

/** Where a trouble can be: among scores that mean this, or in these parts of a queue. */
type Place = ScoreMeaning | 'active' | 'repeat' | 'jobs';

interface Trouble {
  readonly places: readonly Place[];
  readonly title: string;
  readonly why: string;
  /** The page of the course that explains it. */
  readonly href: string;
  /** Whether the element at this rank is in it. */
  readonly holds: (key: Examined, rank: number) => boolean;
}

/** Doubles step by two from here on. */
const EDGE = 2 ** 53;
const QUARTER = SCORES_PER_TIER / 4;
/** For so long a job may be due before that is pointed out: a moment passes before what was copied is pasted. In ms. */
const MAX_LATENESS = 60_000;
/** Parts whose members are jobs that will run, or do. */
const OF_JOBS: ReadonlySet<string> = new Set(['wait', 'paused', 'active', 'delayed', 'prioritized']);

const scoreAt = ({ elements }: Examined, rank: number): number => elements[rank]?.score ?? Number.NaN;
const dueAt = (key: Examined, rank: number): number => fireTime(scoreAt(key, rank));

/** All that is pointed out. Each name is also the place of its explanation on the inspector's page. */
export const TROUBLES = {
  overdue: {
    places: ['delayed'],
    title: 'Overdue',
    why: 'The fire-time passed more than a minute ago. Perhaps no worker has asked since, a worker’s clock is slow, the score is a bare timestamp, or more than 1000 jobs were due at once.',
    href: '/field-notes/#nobody-fires',
    holds: (key, rank) => scoreAt(key, rank) >= 0 && dueAt(key, rank) < key.now - MAX_LATENESS,
  },
  'no-hash': {
    places: ['jobs'],
    title: 'A job without its hash',
    why: 'The id is still in the queue, and its data is gone. The Node worker runs it without a name, with `data` equal to `{}`.',
    href: '/field-notes/#hash-gone',
    holds: ({ queue, elements }, rank) => queue!.job(elements[rank]!.member)?.exists === false,
  },
  'no-lock': {
    places: ['active'],
    title: 'An active job without a lock',
    why: 'Its worker has not renewed the lock in time: it has died, or something blocks it. The next checks put the job back on `wait`. It runs again, or fails if it has stalled too often.',
    href: '/field-notes/#stalled-jumps',
    holds: ({ queue, elements }, rank) => queue!.job(`${elements[rank]!.member}:lock`)?.exists === false,
  },
  'no-next-run': {
    places: ['repeat'],
    title: 'A schedule without its next job',
    why: 'A worker plans the next run when it takes this one. Without the job that `repeat` points at, the schedule stands still until a server declares it again.',
    href: '/field-notes/#zrem-kills-schedule',
    holds: (key, rank) => !isOver(key, rank) && !hasNextRun(key, rank),
  },
  'late-schedule': {
    places: ['repeat'],
    title: 'A late schedule',
    why: 'The next run was due more than a minute ago, and no worker has taken it. Either its job still waits, or it is gone, and the schedule stands still. A schedule that has come to its end stays here, too.',
    href: '/field-notes/#zrem-kills-schedule',
    holds: (key, rank) => scoreAt(key, rank) < key.now - MAX_LATENESS && !isOver(key, rank) && hasNextRun(key, rank),
  },
  'raw-timestamp': {
    places: ['delayed'],
    title: 'A bare timestamp',
    why: 'The score is a plain Unix time, in seconds or milliseconds. The scripts write milliseconds times 4096. They read this score as a date in January 1970, so the job is due at once.',
    href: '/r4-01/score-is-the-fire-time/',
    holds: (key, rank) => plainTime(scoreAt(key, rank)) !== undefined,
  },
  'two-kinds': {
    places: ['prioritized', 'seconds', 'milliseconds'],
    title: 'Scores of two kinds',
    why: 'This score is a time. Its neighbours’ scores are not, or are times in another unit. Two programs write to one set, and do not agree on what a score is.',
    href: '/r4/#from-a-delayed-queue-to-a-priority-queue',
    holds: (key, rank) => isOfAnotherKind(key, scoreAt(key, rank)),
  },
  'no-date': {
    places: ['delayed'],
    title: 'An impossible date',
    why: 'The job is due after the year 2100. Most likely a text was appended to a number: `Date.now() + "60000"` is a time in five million years.',
    href: '/field-notes/#interval-as-text',
    holds: (key, rank) => hasNoDate(key, rank),
  },
  'after-2039': {
    places: ['delayed'],
    title: 'A date from 2039-09-07T15:47:35.552Z on',
    why: 'The score is 2⁵³ or more, where a double counts in steps of two. All jobs of a millisecond get the same score.',
    href: '/field-notes/#after-2039',
    holds: (key, rank) => scoreAt(key, rank) >= EDGE && !hasNoDate(key, rank),
  },
  'tier-past-2-21': {
    places: ['prioritized'],
    title: 'A tier of 2²¹ or more',
    why: 'The score is 2⁵³ or more, where a double counts in steps of two. Jobs that came one after the other can share a score.',
    href: '/field-notes/#tier-past-2-21',
    holds: (key, rank) => unpackPrioritized(scoreAt(key, rank)).tier > MAX_PRIORITY,
  },
  'counter-wrap': {
    places: ['prioritized'],
    title: 'A wrapped counter',
    why: 'One tier holds arrival numbers from both ends of the counter: the last quarter and the first. The counter has probably passed 2³² and started again. The low numbers came later, but run first.',
    href: '/field-notes/#counter-wrap',
    holds: (key, rank) => {
      const { tier, arrival } = unpackPrioritized(scoreAt(key, rank));
      return arrival < QUARTER && key.wrapped.has(tier) && !isFractional(key, scoreAt(key, rank));
    },
  },
  'equal-scores': {
    places: ['delayed', 'prioritized'],
    title: 'Equal scores',
    why: 'These jobs share a score with another one. Redis orders them by the bytes of their ids, so “10” comes before “9”.',
    href: '/field-notes/#equal-scores',
    holds: (key, rank) => {
      const score = scoreAt(key, rank);
      return score === scoreAt(key, rank - 1) || score === scoreAt(key, rank + 1);
    },
  },
  'never-due': {
    places: ['delayed'],
    title: 'Never due',
    why: 'A sweep reads the delayed set from 0 up to now. It never finds a score that is below 0 or infinite.',
    href: '/r4-01/zrangebyscore-promotion/',
    holds: (key, rank) => scoreAt(key, rank) < 0 || scoreAt(key, rank) === Infinity,
  },
  'negative-priority': {
    places: ['prioritized'],
    title: 'A negative priority',
    why: 'The Node client takes a priority below 0. The job runs before those of tier 1, and after those that have no priority.',
    href: '/r4-03/packing-two-keys/#negative-fractional-and-ignored-priorities',
    holds: (key, rank) => scoreAt(key, rank) < 0,
  },
  'fractional-priority': {
    places: ['prioritized'],
    title: 'A fractional priority',
    why: '`changePriority` takes a priority such as 1.3. The fraction becomes a very large arrival number, so the job runs behind all others of tier 1.',
    href: '/r4-03/packing-two-keys/#negative-fractional-and-ignored-priorities',
    holds: (key, rank) => isFractional(key, scoreAt(key, rank)),
  },
  'bytes-lost': {
    places: ['delayed', 'prioritized', 'jobs'],
    title: 'Bytes lost on the way',
    why: 'The id contains U+FFFD: some of its bytes were not UTF-8, and were lost on the way. redis-cli’s form with quotes and --csv keep every byte; what --raw and --json print does not survive copying.',
    href: '/r4-03/fifo-within-a-tier/',
    holds: ({ elements }, rank) => elements[rank]!.member.includes('\xef\xbf\xbd'),
  },
} satisfies Record<string, Trouble>;

const ALL = Object.entries(TROUBLES) as [TroubleName, Trouble][];

/** What can be wrong with a key's elements. */
function troublesOf({ meaning, part }: ReadKey): readonly [TroubleName, Trouble][] {
  const places = new Set<string | undefined>([meaning, part, part && OF_JOBS.has(part) ? 'jobs' : undefined]);
  return ALL.filter(([, trouble]) => trouble.places.some((place) => places.has(place)));
}

/** Prepares a key to be looked at. @param now in Unix ms */
export function examine(key: ReadKey, now: number): Examined {
  const scores = key.meaning === 'prioritized' ? key.elements.map(({ score }) => score!) : [];
  const counted = Number(key.queue?.part('pc')?.value ?? Number.NaN);
  const lowest = scores.reduce(
    (least, score) => Math.min(least, unpackPrioritized(score).arrival || Infinity),
    Infinity,
  );
  return { ...key, now, arrivals: counted || lowest, wrapped: wrappedTiers(scores) };
}

/** What is wrong with the element at a rank. */
export function troublesAt(key: Examined, rank: number): readonly TroubleName[] {
  return troublesOf(key)
    .filter(([, { holds }]) => holds(key, rank))
    .map(([name]) => name);
}

/** The ranks that each trouble holds for; troubles that are not there are left out. */
export function findTroubles(key: Examined): ReadonlyMap<TroubleName, readonly number[]> {
  const all = [...key.elements.keys()];
  const found = troublesOf(key).map(([name, { holds }]) => [name, all.filter((rank) => holds(key, rank))] as const);
  return new Map(found.filter(([, ranks]) => ranks.length > 0));
}

/**
 * The tiers that hold arrivals from the last quarter of the counter and from its first. Arrival 0 does not count: a job
 * pushed back to the front of its tier has it, too.
 */
function wrappedTiers(scores: readonly number[]): ReadonlySet<number> {
  const early = new Set<number>();
  const late = new Set<number>();
  for (const score of scores) {
    const { tier, arrival } = unpackPrioritized(score);
    if (arrival >= SCORES_PER_TIER - QUARTER) late.add(tier);
    else if (arrival > 0 && arrival < QUARTER) early.add(tier);
  }
  return early.intersection(late);
}

function hasNoDate(key: Examined, rank: number): boolean {
  const due = dueAt(key, rank);
  return due > key.now && due < Infinity && !isBelievable(due);
}

/** Whether a score is a time, and its neighbours are tiers, or times in another unit. */
function isOfAnotherKind({ meaning, arrivals }: Examined, score: number): boolean {
  const own = meaningOf(score);
  if (!isTime(own)) return false;
  if (meaning !== 'prioritized') return own !== meaning;
  const { tier, arrival } = unpackPrioritized(score);
  return tier === 0 || (arrival >= MANY_ADDS && arrivals < MANY_ADDS);
}

/** Whether the priority in a score has a fraction: that of 1.25 is a whole number, with an arrival that cannot be. */
function isFractional({ arrivals }: Examined, score: number): boolean {
  if (!Number.isFinite(score)) return false;
  if (!Number.isInteger(score)) return true;
  return arrivals < MANY_ADDS && !Number.isInteger(priorityIn(score));
}

/**
 * The priority that a score was made of: its tier, or one with a fraction of up to two digits where the arrival number
 * would have to be very large.
 */
export function priorityIn(score: number): number {
  const { tier, arrival } = unpackPrioritized(score);
  const priority = Math.round((score / SCORES_PER_TIER) * 100) / 100;
  const rest = score - priority * SCORES_PER_TIER;
  return arrival >= MANY_ADDS / 8 && rest > -1 && rest < MANY_ADDS / 256 ? priority : tier;
}

/** Whether a schedule has come to its end, as far as its hash tells. */
function isOver({ queue, elements, now }: Examined, rank: number): boolean {
  const scheduler = queue!.job(`repeat:${elements[rank]!.member}`);
  const [limit, count, endDate] = ['limit', 'ic', 'endDate'].map((name) =>
    Number(scheduler?.field(name) ?? Number.NaN),
  );
  return count! >= limit! || endDate! <= now;
}

/** Whether the job that a schedule points at may be there. */
function hasNextRun({ queue, elements }: Examined, rank: number): boolean {
  const { member, score } = elements[rank]!;
  const id = `repeat:${member}:${score}`;
  return queue!.job(id)?.exists ?? queue!.mayHold(id);
}
