import { addPrioritized, MAIL, takeJob, unpackPrioritized } from '#engine/queue/index.ts';
import { scoredMembers } from '#engine/redis/index.ts';
import { whole, type ActionContext, type Result, type Scenario } from '#engine/replay/index.ts';
import { code, count } from '#lib/words.ts';
import { hiding } from '../shared/scenarios/hiding.ts';

export interface ZpopminState {
  /** How many jobs have been added so far. */
  readonly added: number;
}

export type ZpopminActions = {
  pop: readonly [];
  add: readonly [priority: number];
  again: readonly [];
};

/** In arrival order. */
const INITIAL_JOBS = { invoice: 2, reset: 1, digest: 3, alert: 1, receipt: 2 };
export const INITIAL_COUNT = Object.keys(INITIAL_JOBS).length;

function start({ prepare, send }: ActionContext<unknown>): Result<ZpopminState> {
  prepare('DEL', MAIL.prioritized, MAIL.active, MAIL.pc);
  for (const [id, tier] of Object.entries(INITIAL_JOBS)) addPrioritized(prepare, MAIL, { id, tier });
  const [head] = scoredMembers(send('ZRANGE', MAIL.prioritized, 0, 0, 'WITHSCORES'));
  return {
    state: { added: INITIAL_COUNT },
    sentence: `${code(head!.member)} has the smallest score, so it is the head.`,
  };
}

function pop(context: ActionContext<ZpopminState>): Result<ZpopminState> {
  const { state } = context;
  // The wait list is always empty here; the next figure covers it.
  const taken = takeJob(hiding(context, 'RPOPLPUSH'), MAIL);
  if (taken?.score === undefined) return { state, sentence: 'The set is empty, so `ZPOPMIN` returns nothing.' };
  const { tier, arrival } = unpackPrioritized(taken.score);
  return {
    state,
    sentence: `The worker pops ${code(taken.id)}, which had the smallest score: priority ${tier}, arrival ${arrival}.`,
  };
}

function add({ send, prepare, state }: ActionContext<ZpopminState>, priority: number): Result<ZpopminState> {
  const id = `job-${state.added + 1}`;
  addPrioritized(send, MAIL, { id, tier: priority });
  const overtaken = Number(prepare('ZREVRANK', MAIL.prioritized, id));
  return {
    state: { ...state, added: state.added + 1 },
    sentence: `${code(id)} joins the back of priority ${priority}${overtaken > 0 ? `, ahead of ${count(overtaken, 'older job')}` : ''}.`,
  };
}

/** A worker pops the smallest score, while the reader adds jobs in between. */
export const zpopmin: Scenario<ZpopminState, ZpopminActions> = {
  id: 'zpopmin',
  watch: () => [MAIL.prioritized, MAIL.active, MAIL.pc],
  start,
  actions: {
    pop: { params: [], run: pop },
    add: { params: [whole(1, 3)], run: add },
    again: { params: [], run: start },
  },
  goals: [
    {
      name: 'starve',
      text: 'Add urgent jobs, and pop six while `digest` waits.',
      isReached: ({ keys }) => keys.list(MAIL.active).length >= 6 && !keys.list(MAIL.active).includes('digest'),
      needsReset: ({ keys }) => keys.list(MAIL.active).includes('digest'),
    },
    {
      name: 'in-between',
      text: 'Pop another job between `invoice` and `receipt`.',
      isReached({ keys }) {
        const newestFirst = keys.list(MAIL.active);
        return newestFirst.indexOf('invoice') - newestFirst.indexOf('receipt') > 1;
      },
      needsReset: ({ keys }) => keys.list(MAIL.active).includes('receipt'),
    },
  ],
};
