/** The jobs and ranges that each level tries. */
import { DAY, HOUR, SECOND } from '#lib/time.ts';
import type { Variable } from '../search/ordering.ts';
import { createJob, NINE } from './facts.ts';
import type { OrderRules } from './order.ts';
import type { StreamRules } from './stream.ts';

const PRIORITY: Variable = { name: 'priority', kind: 'whole', min: 1, max: 3 };
const ARRIVAL: Variable = { name: 'arrival', kind: 'counter', min: 1, max: 4e9 };
const MORNING = Object.entries({ invoice: 2, report: 3, password: 1, backup: 2, digest: 3, alert: 1 });
const claims = { priority: 'is more urgent', bid: 'paid more', arrival: 'came first', now: 'came first' };

const ascending = (...variables: Variable[]): OrderRules['ordering'] => ({
  variables,
  keys: variables.map(({ name }) => ({ name, isDescending: false })),
  isHighestFirst: false,
});

const repeat = (kind: string, length: number): string[] => Array<string>(length).fill(kind);

export const FIFO: OrderRules = {
  ordering: ascending(ARRIVAL),
  jobs: MORNING.map(([name], index) => createJob(name, { arrival: index + 1 })),
  claims,
};

export const URGENT_FIRST: OrderRules = {
  ordering: ascending(PRIORITY, ARRIVAL),
  jobs: MORNING.map(([name, priority], index) => createJob(name, { priority, arrival: index + 1 })),
  claims,
};

export const BILLIONS: OrderRules = { ...URGENT_FIRST, pairNames: ['password', 'invoice'] };

export const AUCTION: OrderRules = {
  ordering: {
    variables: [
      { name: 'bid', kind: 'whole', min: 1, max: 100_000 },
      { name: 'now', kind: 'milliseconds', min: NINE, max: NINE + 3650 * DAY, maxGap: DAY - 1 },
    ],
    keys: [
      { name: 'bid', isDescending: true },
      { name: 'now', isDescending: false },
    ],
    isHighestFirst: false,
  },
  jobs: Object.entries({ poster: 5, logo: 20, trailer: 10, banner: 20, flyer: 5, map: 10 }).map(([name, bid], index) =>
    createJob(name, { bid, now: NINE + index * SECOND }),
  ),
  claims,
  pairNames: ['poster', 'logo'],
};

export const RUSH: StreamRules = {
  day: {
    start: NINE,
    seconds: 80,
    arrivals: (second) => [
      ...repeat('digest', { 0: 10, 22: 1 }[second] ?? 0),
      ...repeat('password', { 3: 1, 20: 4 }[second] ?? Number(second > 20)),
    ],
    limits: { password: 5, digest: 30 },
  },
  secondDay: { story: 'The same rush comes at midnight.', start: NINE + 15 * HOUR - 30 * SECOND },
  isHero: ({ kind, addedAt }) => kind === 'digest' && addedAt > 0,
};

export const NEIGHBOURS: StreamRules = {
  day: {
    start: NINE,
    seconds: 70,
    arrivals: (second) => [
      ...repeat('megacorp', { 2: 1, 40: 30 }[second] ?? 0),
      ...repeat('bakery', second % 6 === 0 ? 2 : 0),
    ],
    limits: { bakery: 5, megacorp: 60 },
    takesTurns: true,
  },
  secondDay: {
    story: 'The next day, both send batches.',
    seconds: 3000,
    arrivals: (second) => [
      ...repeat('megacorp', second % 60 === 0 ? 30 : 0),
      ...repeat('bakery', second % 60 === 3 ? 20 : 0),
    ],
    limits: { bakery: 60, megacorp: 60 },
  },
  isHero: ({ kind, addedAt }) => kind === 'bakery' && addedAt > 45,
};
