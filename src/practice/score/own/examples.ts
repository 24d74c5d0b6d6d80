import type { Ordering, Variable } from '../search/ordering.ts';
import { defaultVariable } from './settings.ts';

export interface Example {
  readonly title: string;
  readonly text: string;
  readonly ordering: Ordering;
}

/** Sorts by the first variable in the same direction as the scores, and then by the oldest. */
function sortBy(variables: readonly Variable[], isHighestFirst = false): Ordering {
  const keys = variables.map(({ name }, index) => ({ name, isDescending: isHighestFirst && index === 0 }));
  return { variables, keys, isHighestFirst };
}

const PRIORITY = defaultVariable('priority');
const NOW = defaultVariable('now');

/** The tab opens with the first of these. */
export const EXAMPLES: readonly [Example, ...Example[]] = [
  { title: 'Priority and time', text: 'priority * 1e13 + now', ordering: sortBy([PRIORITY, NOW]) },
  {
    title: 'BullMQ',
    text: 'priority * 2**32 + counter % 2**32',
    ordering: sortBy([
      { ...PRIORITY, max: 1000 },
      { ...defaultVariable('counter'), max: 5e9 },
    ]),
  },
  {
    title: 'Leaderboard',
    text: 'points + 1 - now / 1e13',
    ordering: sortBy([{ ...defaultVariable('points'), max: 10_000 }, NOW], true),
  },
  { title: 'Priority only', text: 'priority', ordering: sortBy([PRIORITY, defaultVariable('arrival')]) },
];
