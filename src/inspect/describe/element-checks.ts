import { isBelievable, isTime, MANY_ADDS, meaningOf, timeOf } from '#emq/score-meaning.ts';
import { SCORES_PER_TIER, unpackPrioritized } from '#emq/scores.ts';
import type { KeyListing } from '../model/key-listing.ts';

/** A key, with the values that the checks share. */
export interface ExaminedKey extends KeyListing {
  /** Unix time in ms. */
  readonly now: number;
  /** An estimate of the arrival counter. */
  readonly arrivals: number;
  /** The priorities in which the arrival counter has passed 2^32. */
  readonly wrapped: ReadonlySet<number>;
}

export const QUARTER = SCORES_PER_TIER / 4;

export const scoreAt = ({ elements }: ExaminedKey, index: number): number => elements[index]?.score ?? Number.NaN;
export const dueAt = (key: ExaminedKey, index: number): number =>
  key.meaning && isTime(key.meaning) ? timeOf(scoreAt(key, index), key.meaning) : Number.NaN;

/** @param now Unix time in ms */
export function examine(key: KeyListing, now: number): ExaminedKey {
  const scores = key.meaning === 'prioritized' ? key.elements.map(({ score }) => score!) : [];
  const counted = Number(key.queue?.part('pc')?.value ?? Number.NaN);
  const lowest = scores.reduce(
    (least, score) => Math.min(least, unpackPrioritized(score).arrival || Infinity),
    Infinity,
  );
  return { ...key, now, arrivals: counted || lowest, wrapped: wrappedPriorities(scores) };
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

export function isImplausiblyLate(key: ExaminedKey, index: number): boolean {
  const due = dueAt(key, index);
  return due > key.now && due < Infinity && !isBelievable(due);
}

/** Whether a score is a time in a set of priorities, or of times in another unit. */
export function hasOtherFormat({ meaning, arrivals }: ExaminedKey, score: number): boolean {
  const own = meaningOf(score);
  if (!isTime(own)) return false;
  if (meaning !== 'prioritized') return own !== meaning;
  const { tier, arrival } = unpackPrioritized(score);
  return tier === 0 || (arrival >= MANY_ADDS && arrivals < MANY_ADDS);
}

/** A priority such as 1.25 gives an integer score, so it shows up only as an implausible arrival number. */
export function isFractional({ arrivals }: ExaminedKey, score: number): boolean {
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

/** Whether a scheduler has reached its limit or end date. */
export function hasEnded({ queue, elements, now }: ExaminedKey, index: number): boolean {
  const scheduler = queue!.job(`repeat:${elements[index]!.member}`);
  const [limit, count, endDate] = ['limit', 'ic', 'endDate'].map((name) =>
    Number(scheduler?.field(name) ?? Number.NaN),
  );
  return count! >= limit! || endDate! <= now;
}

/** False only if the paste shows that the scheduler’s next job is gone. */
export function mayHaveNextRun({ queue, elements }: ExaminedKey, index: number): boolean {
  const { member, score } = elements[index]!;
  const id = `repeat:${member}:${score}`;
  return queue!.job(id)?.exists ?? queue!.mayContain(id);
}

/** Whether a later reply shows that the job is no longer in this key. */
export function hasLeft({ queue, source, elements }: ExaminedKey, index: number): boolean {
  return queue?.hasLeft(source, elements[index]!.member) ?? false;
}
