import { scoreOf, type Formula } from '../formula/formula.ts';
import type { Ordering, Pair } from '../search/ordering.ts';

const KEY = 'scratch:write-the-score';

/** Names the first and second job of a pair so that Redis resolves a tie the wrong way. */
export const namePair = ({ isHighestFirst }: Ordering): [string, string] =>
  isHighestFirst ? ['alpha', 'zeta'] : ['zeta', 'alpha'];

/** Lists commands that add a pair, show its order and remove it. They touch no other member, even if the key exists. */
export function listCommands(formula: Formula, ordering: Ordering, pair: Pair): string[][] {
  const [first, second] = namePair(ordering);
  return [
    ['ZADD', KEY, String(scoreOf(formula, pair.first)), first],
    ['ZADD', KEY, String(scoreOf(formula, pair.second)), second],
    ['ZRANGE', KEY, '0', '-1', ...(ordering.isHighestFirst ? ['REV'] : []), 'WITHSCORES'],
    ['ZREM', KEY, first, second],
  ];
}
