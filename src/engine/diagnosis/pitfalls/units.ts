import { timeUnitOf } from '#engine/queue/index.ts';
import { formatScore } from '#engine/redis/index.ts';
import type { Pitfall } from './pitfall.ts';

/** Returns the bounds of a command that selects members by score, and nothing for any other command. */
export function scoreBounds([verb = '', , ...args]: readonly string[]): number[] {
  const isByScore =
    /^z(?:(?:rev|rem)?rangebyscore|count)$/i.test(verb) ||
    (/^zrange$/i.test(verb) && args.some((word) => /^byscore$/i.test(word)));
  return isByScore ? args.slice(0, 2).map((bound) => Number(bound.replace(/^\(/, ''))) : [];
}

/** Explains a bound that is a time in one unit, if the scores are all times in another. */
export function findUnitMismatch(bounds: readonly number[], lowest: number, highest: number): Pitfall | undefined {
  const unit = timeUnitOf(lowest);
  if (!unit || unit !== timeUnitOf(highest)) return undefined;
  const bound = bounds.find((value) => (timeUnitOf(value) ?? unit) !== unit);
  if (bound === undefined) return undefined;
  return {
    id: 'bound-in-other-unit',
    title: `The bound ${formatScore(bound)} looks like a time in ${timeUnitOf(bound)}, but the scores look like ${unit}.`,
    why: `Redis compares them as plain numbers, so these scores are all ${bound < lowest ? 'above' : 'below'} the bound, whether or not their time has come.`,
    fix: `Give the bound in ${unit} too.`,
    lesson: '/field-notes/seconds-or-milliseconds/',
  };
}
