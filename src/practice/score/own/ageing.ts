/** Recognises ageing: a score in which enough waiting outweighs a priority, whether or not that was intended. */
import { scoreOf, type Formula, type Values } from '../formula/formula.ts';
import type { Cause } from '../search/cause.ts';
import { isTime, toMs, variableOf, type Ordering, type Pair } from '../search/ordering.ts';
import { isPoints } from './inputs.ts';

export interface Ageing {
  readonly key: string;
  /** How much waiting makes up for one step of the key, in ms. */
  readonly worth: number;
}

/** Returns the exchange rate, if the pair is only wrong because the less urgent job has waited longer. */
export function findAgeing(formula: Formula, ordering: Ordering, pair: Pair, { culprit }: Cause): Ageing | undefined {
  if (culprit === undefined) return undefined;
  const { first, second, key } = pair;
  const [priority, time] = [variableOf(ordering, key), variableOf(ordering, culprit)];
  const isOlder = second.get(culprit)! < first.get(culprit)!;
  if (priority.kind !== 'whole' || isPoints(priority) || !isTime(time) || !isOlder) return undefined;

  /** How far one unit of a variable moves the score, between the two jobs. */
  function slopeOf(name: string): number {
    const moved: Values = new Map(first).set(name, second.get(name)!);
    return Math.abs((scoreOf(formula, moved) - scoreOf(formula, first)) / (second.get(name)! - first.get(name)!));
  }
  const worth = toMs(time, slopeOf(key) / slopeOf(culprit));
  return worth > 0 && Number.isFinite(worth) ? { key, worth } : undefined;
}
