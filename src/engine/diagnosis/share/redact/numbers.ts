import { sum } from 'd3-array';
import {
  fireTime,
  isBelievable,
  MANY_ADDS,
  MAX_PRIORITY,
  plainTime,
  SCORES_PER_TIER,
  timeUnitOf,
} from '#engine/queue/index.ts';
import { decodePriority } from '../../rules/score-formats.ts';
import type { NumberKind } from '../rebuild/policy.ts';

const MAXIMUM = { count: 1e8, counter: 1e10, duration: 1e11, bytes: 2 ** 41 } as const;
/** Only one arbitrary number in 4,096 decodes to such a low arrival number. */
const FEW_ADDS = 2 ** 20;
const MAX_COMMON_PRIORITY = 900;

export function isPlausible(value: number, kind: NumberKind): boolean {
  if (value !== Number(value.toFixed(6))) return false;
  if (kind === 'time') return value === 0 || plainTime(value) !== undefined;
  // A manual rate limit sets the counter to the largest safe integer.
  if (kind === 'counter' && value === Number.MAX_SAFE_INTEGER) return true;
  // Passing a date as a delay is a common mistake that the copy should show.
  return Math.abs(value) < MAXIMUM[kind] || (kind === 'duration' && isBelievable(value));
}

/** Whether a score is infinite, a small number, a time or a packed priority. */
export function isPlausibleScore(score: number, key = ''): boolean {
  if (!Number.isFinite(score) || isPlausible(score, 'count') || plainTime(score)) return true;
  const size = Math.abs(score);
  if (size < MAXIMUM.count) return false;
  const priority = size / SCORES_PER_TIER;
  if (key.endsWith(':prioritized') && priority < MAX_COMMON_PRIORITY) return true;
  const isInRange = priority > 0.9 && priority < 10 * MAX_PRIORITY;
  if (isInRange && size % SCORES_PER_TIER < FEW_ADDS) return true;
  // At this size, a double can round a fraction such as .99 up to the next whole number.
  if ([Math.trunc(size), Math.ceil(size) - 1].map(String).some(isCardNumber)) return false;
  if (isBelievable(fireTime(score)) || isBelievable(score / 1000)) return true;
  // The arrival counter may be about to wrap, and the priority may be a fraction.
  const distance = Math.abs(priority - Math.round(priority)) * SCORES_PER_TIER;
  return isInRange && (distance < MANY_ADDS || !Number.isInteger(decodePriority(score)));
}

/** Checks the length, issuer and Luhn digit. Most cards would otherwise pass as delayed scores from 2001 to 2020. */
function isCardNumber(digits: string): boolean {
  if (!/^(?:[2-5]\d|6[0-5])\d{11,17}$/.test(digits)) return false;
  const terms = Array.from(digits, Number)
    .toReversed()
    .map((digit, at) => digit * (1 + (at % 2)));
  return sum(terms, (term) => (term > 9 ? term - 9 : term)) % 10 === 0;
}

/**
 * Rounds scores to two significant digits, then separates them just enough to keep their order. A time in nanoseconds
 * keeps eight digits, so it moves by less than a minute. More could reveal an id or a card number of the same size.
 */
export function approximateScores(scores: Iterable<number>): ReadonlyMap<number, number> {
  const approximations = new Map<number, number>();
  let previous: number | undefined;
  for (const score of [...scores].toSorted((a, b) => a - b)) {
    const rounded = Number(score.toPrecision(timeUnitOf(score) === 'nanoseconds' ? 8 : 2));
    const step = Math.abs(score) < MAXIMUM.count ? 1e-6 : Math.ceil(Math.abs(rounded) * Number.EPSILON);
    previous = previous === undefined ? rounded : Math.max(rounded, previous + step);
    approximations.set(score, previous);
  }
  return approximations;
}
