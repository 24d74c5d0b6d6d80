/** Infers what scores stand for. It is separate from `score-meaning.ts`, which every lesson loads. */
import type { ScoredMember } from '#engine/redis/index.ts';
import { isBelievable, isTime, timeOf, type ScoreMeaning, type TimeUnit } from './score-meaning.ts';
import { fireTime, SCORES_PER_TIER } from './scores.ts';

const TIME_UNITS: readonly TimeUnit[] = ['seconds', 'milliseconds', 'microseconds', 'nanoseconds'];

/** BullMQ’s sorted sets, by the last part of their keys. */
const QUEUE_SETS: ReadonlyMap<string, ScoreMeaning> = new Map([
  ['delayed', 'delayed'],
  ['prioritized', 'prioritized'],
  ['completed', 'milliseconds'],
  ['failed', 'milliseconds'],
  ['repeat', 'milliseconds'],
]);

/** BullMQ resets its arrival counter whenever the set empties, so real arrival numbers are rarely higher. */
const MAX_LIKELY_ARRIVAL = 2 ** 24;

/** Whether a key has BullMQ’s or EchoMQ’s default prefix, possibly in a namespace or a hash tag. */
export const hasQueuePrefix = (key: string): boolean => /(?:^|[:{_-])(?:bull|bullmq|emq)\}?:./i.test(key);

/** Returns what the scores mean if the key is known to be BullMQ’s, or undefined if it has no set of that name. */
export const meaningInQueue = (key: string): ScoreMeaning | undefined => QUEUE_SETS.get(/:(\w+)$/.exec(key)?.[1] ?? '');

/**
 * Decides what the scores of a sorted set stand for. They are decoded as BullMQ’s only if the key has its prefix, or if
 * they fit its format and the key’s name doesn’t rule that out. Other scores are plain times or numbers.
 * @param key empty if the name is unknown
 */
export function scoreMeaning(key: string, members: readonly ScoredMember[]): ScoreMeaning {
  const named = meaningInQueue(key);
  if (named && hasQueuePrefix(key)) return named;
  const isMajority = (count: number): boolean => count > members.length / 2;
  // Priorities from 233 to 955 look like times in ms, so only a full `prefix:queue:prioritized` name can tell.
  if (/:.+:prioritized$/.test(key) && isMajority(members.filter(({ score }) => fitsPriority(score)).length))
    return 'prioritized';
  const meanings = members
    .map(({ score }) => (key === '' || meaningOf(score) === named ? meaningOf(score) : timeUnitOf(score)))
    .filter((meaning) => meaning !== undefined);
  const count = (wanted: ScoreMeaning): number => meanings.filter((meaning) => meaning === wanted).length;
  if (isMajority(count('prioritized'))) return 'prioritized';
  if (!isMajority(meanings.filter(isTime).length)) return 'number';
  return TIME_UNITS.reduce<ScoreMeaning>((best, unit) => (count(unit) > count(best) ? unit : best), 'delayed');
}

/** Returns what a score looks like on its own. A plain time takes precedence over BullMQ’s formats. */
export function meaningOf(score: number): ScoreMeaning {
  const unit = timeUnitOf(score);
  if (unit) return unit;
  if (isBelievable(fireTime(score))) return 'delayed';
  return fitsPriority(score) ? 'prioritized' : 'number';
}

/** Returns the unit in which a score is a Unix time of this century, if there is one. */
export const timeUnitOf = (score: number): TimeUnit | undefined =>
  TIME_UNITS.find((unit) => isBelievable(timeOf(score, unit)));

/** Whether a score decodes to a priority and a likely arrival number. */
export const fitsPriority = (score: number): boolean =>
  Number.isSafeInteger(score) && score > SCORES_PER_TIER && score % SCORES_PER_TIER < MAX_LIKELY_ARRIVAL;
