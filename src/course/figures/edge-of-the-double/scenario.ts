import { addPrioritized, exactPrioritizedScore, MAIL, MAX_PRIORITY, SCORES_PER_TIER } from '#engine/queue/index.ts';
import { scoredMembers, type ScoredMember } from '#engine/redis/index.ts';
import { oneOf, whole, type Scenario, type ActionContext, type Result } from '#engine/replay/index.ts';
import { code, list } from '#lib/words.ts';
import { groups } from 'd3-array';

/** Which arrivals the six jobs have: 1 to 6, or 1 and then five around 2^32. */
export type Counters = 'start' | 'wrap';

export interface EdgeState {
  readonly tier: number;
  /** See {@link REACH}. */
  readonly reach: number;
}

export type EdgeActions = {
  tier: readonly [tier: number];
  counters: readonly [Counters];
  reach: readonly [reach: number];
  wrap: readonly [];
  /** Wraps the counter at a priority whose scores are exact, so that there is one fault to see. */
  overflow: readonly [];
  next: readonly [];
};

/** Priorities on either side of 2^21. */
export const TIERS = whole(MAX_PRIORITY - 2, MAX_PRIORITY + 4);

/** In arrival order, which is the reverse of name order. */
export const JOBS = ['zoe', 'yan', 'wes', 'tom', 'sam', 'rob'] as const;

/** 0 gives arrivals 1 to 6. From 1 up, the counter is near 2^32 and the last `reach - 1` jobs have wrapped. */
export const REACH = whole(0, 6);
const ONE_WRAPPED = 2;
const THREE_WRAPPED = 4;

/** The number that INCR gave a job. The first job always gets 1. */
export function counterOf(id: string, reach: number): number {
  const index = JOBS.findIndex((job) => job === id);
  return index === 0 || reach === 0 ? index + 1 : SCORES_PER_TIER + index + reach - REACH.max - 1;
}

/** A job's score before it is rounded to a double. */
export function exactScoreOf(id: string, { tier, reach }: EdgeState): bigint {
  return exactPrioritizedScore(tier, counterOf(id, reach));
}

function addAll({ prepare, send }: ActionContext<unknown>, state: EdgeState): Result<EdgeState> {
  prepare('DEL', MAIL.prioritized);
  for (const id of JOBS) {
    prepare('SET', MAIL.pc, counterOf(id, state.reach) - 1);
    addPrioritized(prepare, MAIL, { id, tier: state.tier });
  }
  const members = scoredMembers(send('ZRANGE', MAIL.prioritized, 0, -1, 'WITHSCORES'));
  const ties = groups(members, ({ score }) => score).flatMap(([, tied]) =>
    tied.length > 1 ? list(tied.map(({ member }) => code(member))) : [],
  );
  return { state, sentence: explain(state, ties) };
}

/** @param ties the names in each group of jobs that share a score */
function explain({ tier, reach }: EdgeState, ties: readonly string[]): string {
  const wrapped = JOBS.find((id) => counterOf(id, reach) === SCORES_PER_TIER);
  if (wrapped && ties.length > 0)
    return `The arrival number wraps to 0 at ${code(wrapped)}. Now ${ties.join(' tie, and ')} tie.`;
  if (wrapped) return `The arrival number wraps to 0 at ${code(wrapped)}, which jumps ahead of older jobs.`;
  if (tier <= MAX_PRIORITY) return 'Below 2⁵³ every score is exact, so the jobs run in arrival order.';
  return `Above 2⁵³ odd scores are rounded, so ${ties[0]} tie and run in name order.`;
}

/** Whether another member has the same score. */
export function tiesWithAnother(id: string, members: readonly ScoredMember[]): boolean {
  const own = members.find(({ member }) => member === id)?.score;
  return members.some(({ member, score }) => member !== id && score === own);
}

/** Six jobs of one priority, where doubles lose precision and where the counter wraps. */
export const edgeOfTheDouble: Scenario<EdgeState, EdgeActions> = {
  id: 'edge-of-the-double',
  watch: () => [MAIL.prioritized],
  start: (context) => addAll(context, { tier: MAX_PRIORITY, reach: 0 }),
  actions: {
    tier: {
      params: [TIERS],
      continuous: true,
      run: (context, tier) => addAll(context, { ...context.state, tier }),
    },
    counters: {
      params: [oneOf({ start: '1 to 6', wrap: '1, then across 2³²' })],
      run: (context, counters) =>
        addAll(context, { ...context.state, reach: counters === 'wrap' ? THREE_WRAPPED : REACH.min }),
    },
    wrap: { params: [], run: (context) => addAll(context, { ...context.state, reach: ONE_WRAPPED }) },
    overflow: {
      params: [],
      run: (context) => addAll(context, { tier: Math.min(context.state.tier, MAX_PRIORITY), reach: ONE_WRAPPED }),
    },
    next: {
      params: [],
      run: (context) => addAll(context, { ...context.state, tier: Math.min(context.state.tier + 1, TIERS.max) }),
    },
    reach: {
      params: [REACH],
      continuous: true,
      run: (context, reach) => addAll(context, { ...context.state, reach }),
    },
  },
  goals: [
    {
      name: 'wrap',
      text: 'Turn on “Counter at 2³²” in Options. Who runs first?',
      isReached: ({ keys }) => keys.sortedSet(MAIL.prioritized)[0]?.member !== JOBS[0],
    },
  ],
};
