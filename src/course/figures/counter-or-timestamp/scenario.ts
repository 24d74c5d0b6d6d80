import { addPrioritized, MAIL, prioritizedScore } from '#engine/queue/index.ts';
import { scoredMembers, type ScoredMember, type Send } from '#engine/redis/index.ts';
import { oneOf, whole, type Scenario, type ActionContext, type Result } from '#engine/replay/index.ts';
import { code } from '#lib/words.ts';
import { OPENS } from '../shared/data/jobs.ts';

/** What fills the low 32 bits of the score. */
export type TieBreaker = 'timestamp' | 'counter';
/** How far apart the two jobs arrive: in one millisecond, or in two. */
export type Apart = 'same' | 'next';

interface Settings {
  /** Which one scores the real key. Only links change it, because both are always drawn. */
  readonly tieBreaker: TieBreaker;
  /** When each of the two jobs arrives, in µs from the start of the ruler. */
  readonly first: number;
  readonly second: number;
}

export interface CounterOrTimestampState extends Settings {
  /** The set as Redis orders it with each tie-breaker. */
  readonly orders: Readonly<Record<TieBreaker, readonly ScoredMember[]>>;
}

export type CounterOrTimestampActions = {
  by: readonly [TieBreaker];
  apart: readonly [Apart];
  first: readonly [us: number];
  second: readonly [us: number];
};

const TIER = 1;
export const FIRST = 'yak';
export const SECOND = 'ant';
/** Where the ruler begins, in Unix ms, and how long it is, in ms. */
export const RULER_START = OPENS + 250;
export const RULER_MS = 3;
const MAX_US = RULER_MS * 1000 - 1;

/** Both jobs in arrival order, with their timestamps in Unix ms. */
export function arrivals({ first, second }: Settings): { id: string; us: number; ms: number }[] {
  return [
    { id: FIRST, us: first },
    { id: SECOND, us: second },
  ]
    .toSorted((a, b) => a.us - b.us)
    .map(({ id, us }) => ({ id, us, ms: RULER_START + Math.floor(us / 1000) }));
}

export function timestampsTie({ orders: { timestamp } }: CounterOrTimestampState): boolean {
  return timestamp[0]?.score === timestamp[1]?.score;
}

function addBoth({ prepare, send }: ActionContext<unknown>, settings: Settings): Result<CounterOrTimestampState> {
  function orderBy(tieBreaker: TieBreaker, run: Send): readonly ScoredMember[] {
    prepare('DEL', MAIL.prioritized, MAIL.pc);
    for (const { id, ms } of arrivals(settings)) {
      if (tieBreaker === 'counter') addPrioritized(run, MAIL, { id, tier: TIER });
      else run('ZADD', MAIL.prioritized, prioritizedScore(TIER, ms), id);
    }
    return scoredMembers(prepare('ZRANGE', MAIL.prioritized, 0, -1, 'WITHSCORES'));
  }
  const orders = { timestamp: orderBy('timestamp', prepare), counter: orderBy('counter', prepare) };
  orderBy(settings.tieBreaker, send);

  const state = { ...settings, orders };
  const earlier = code(orders.counter[0]!.member);
  if (!timestampsTie(state))
    return { state, sentence: `The jobs arrive in different milliseconds, so ${earlier} runs first either way.` };
  const sentence =
    settings.tieBreaker === 'counter'
      ? `The timestamps tie, but \`INCR\` gives each job its own number, so ${earlier} keeps its lead.`
      : `The timestamps tie, so ${code(orders.timestamp[0]!.member)} runs first by name. The counter keeps the order.`;
  return { state, sentence };
}

/** Two jobs of one tier that arrive almost together, told apart by a timestamp or by a counter. */
export const counterOrTimestamp: Scenario<CounterOrTimestampState, CounterOrTimestampActions> = {
  id: 'counter-or-timestamp',
  watch: () => [MAIL.prioritized, MAIL.pc],
  start: (context) => addBoth(context, { tieBreaker: 'timestamp', first: 200, second: 700 }),
  actions: {
    by: {
      params: [oneOf({ timestamp: 'timestamp', counter: 'INCR pc' })],
      run: (context, tieBreaker) => addBoth(context, { ...context.state, tieBreaker }),
    },
    apart: {
      params: [oneOf({ same: 'same millisecond', next: '1 ms apart' })],
      run: ({ state, ...context }, apart) =>
        addBoth({ ...context, state }, { ...state, first: 200, second: apart === 'same' ? 700 : 1200 }),
    },
    first: {
      params: [whole(0, MAX_US)],
      continuous: true,
      run: (context, first) => addBoth(context, { ...context.state, first }),
    },
    second: {
      params: [whole(0, MAX_US)],
      continuous: true,
      run: (context, second) => addBoth(context, { ...context.state, second }),
    },
  },
  goals: [
    {
      name: 'told-apart',
      text: 'Get different timestamps under 100 µs apart.',
      isReached: ({ state }) => !timestampsTie(state) && Math.abs(state.first - state.second) < 100,
    },
    {
      name: 'far-tie',
      text: 'Get a tie between jobs added over 900 µs apart.',
      isReached: ({ state }) => timestampsTie(state) && Math.abs(state.first - state.second) > 900,
    },
  ],
};
