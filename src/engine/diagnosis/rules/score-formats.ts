import { min } from 'd3-array';
import { isTime, MANY_ADDS, meaningOf, SCORES_PER_TIER, unpackPrioritized } from '#engine/queue/index.ts';
import type { KeyFacts } from '../facts/types.ts';

/** A key, with the values that the score checks share. */
export interface ScoredKey extends KeyFacts {
  /** Unix time in ms. */
  readonly now: number;
  /** The arrival counter, or an estimate of it. */
  readonly arrivals: number;
  /** The priorities in which the arrival counter has passed 2^32. */
  readonly wrapped: ReadonlySet<number>;
}

export const QUARTER = SCORES_PER_TIER / 4;

/** @param now Unix time in ms */
export function examine(key: KeyFacts, now: number, arrivals: number | undefined): ScoredKey {
  const scores = key.meaning === 'prioritized' ? key.jobs.map(({ score }) => score!) : [];
  const lowest = min(scores, (score) => unpackPrioritized(score).arrival || undefined) ?? Infinity;
  return { ...key, now, arrivals: arrivals ?? lowest, wrapped: wrappedPriorities(scores) };
}

/** Finds priorities with both very high and very low arrival numbers. Ignores 0, which `lifo` also produces. */
function wrappedPriorities(scores: readonly number[]): ReadonlySet<number> {
  const early = new Set<number>();
  const late = new Set<number>();
  for (const score of scores) {
    const { tier, arrival } = unpackPrioritized(score);
    if (arrival >= SCORES_PER_TIER - QUARTER) late.add(tier);
    else if (arrival > 0 && arrival < QUARTER) early.add(tier);
  }
  return early.intersection(late);
}

/** Whether a score is a time in a set of priorities, or of times in another unit. */
export function hasOtherFormat({ meaning, arrivals }: ScoredKey, score: number): boolean {
  const own = meaningOf(score);
  if (!isTime(own)) return false;
  if (meaning !== 'prioritized') return own !== meaning;
  const { tier, arrival } = unpackPrioritized(score);
  return tier === 0 || (arrival >= MANY_ADDS && arrivals < MANY_ADDS);
}

/** A priority such as 1.25 gives an integer score, so it shows up only as an implausible arrival number. */
export function isFractional({ arrivals }: ScoredKey, score: number): boolean {
  if (!Number.isFinite(score)) return false;
  if (!Number.isInteger(score)) return true;
  return arrivals < MANY_ADDS && !Number.isInteger(decodePriority(score));
}

/** Decodes a score’s priority. Assumes up to two decimal places if the arrival number would otherwise be huge. */
export function decodePriority(score: number): number {
  const { tier, arrival } = unpackPrioritized(score);
  const priority = Math.round((score / SCORES_PER_TIER) * 100) / 100;
  const rest = score - priority * SCORES_PER_TIER;
  return arrival >= MANY_ADDS / 8 && rest > -1 && rest < MANY_ADDS / 256 ? priority : tier;
}
