import { MAIL } from '#emq/keys.ts';
import { unpackPrioritized } from '#emq/scores.ts';
import { addPrioritized } from '#emq/steps/add.ts';
import { takeJob } from '#emq/steps/attempt.ts';
import { whole, type ActionContext, type Result, type Scenario } from '#replay/index.ts';
import { code, count } from '#ui/words.ts';
import { hiding } from '../shared/scenarios/hiding.ts';

export interface ZpopminState {
  /** Every job added so far, with its priority. */
  readonly priorities: Readonly<Record<string, number>>;
}

export type ZpopminActions = {
  pop: readonly [];
  add: readonly [priority: number];
};

/** In arrival order. */
const INITIAL_JOBS = { invoice: 2, reset: 1, digest: 3, alert: 1, receipt: 2 };

function pop(context: ActionContext<ZpopminState>): Result<ZpopminState> {
  const { state } = context;
  // The wait list is always empty here; the next figure covers it.
  const taken = takeJob(hiding(context, 'RPOPLPUSH'), MAIL);
  if (taken?.score === undefined) return { state, sentence: 'The set is empty, so `ZPOPMIN` returns nothing.' };
  const { tier, arrival } = unpackPrioritized(taken.score);
  return { state, sentence: `${code(taken.id)} had the smallest score: priority ${tier}, arrival ${arrival}.` };
}

function add({ send, prepare, state }: ActionContext<ZpopminState>, priority: number): Result<ZpopminState> {
  const id = `job-${Object.keys(state.priorities).length + 1}`;
  addPrioritized(send, MAIL, { id, tier: priority });
  const overtaken = Number(prepare('ZREVRANK', MAIL.prioritized, id));
  return {
    state: { priorities: { ...state.priorities, [id]: priority } },
    sentence: `${code(id)} joins the back of priority ${priority}${overtaken > 0 ? `, ahead of ${count(overtaken, 'older job')}` : ''}.`,
  };
}

/** A worker pops the smallest score, while the reader adds jobs in between. */
export const zpopmin: Scenario<ZpopminState, ZpopminActions> = {
  id: 'zpopmin',
  watch: () => [MAIL.prioritized, MAIL.active, MAIL.pc],
  start({ prepare, send }) {
    for (const [id, tier] of Object.entries(INITIAL_JOBS)) addPrioritized(prepare, MAIL, { id, tier });
    send('ZRANGE', MAIL.prioritized, 0, 0);
    return {
      state: { priorities: INITIAL_JOBS },
      sentence: 'Each job’s score is shown under it. The head has the smallest.',
    };
  },
  actions: {
    pop: { params: [], run: pop },
    add: { params: [whole(1, 3)], run: add },
  },
  goals: [
    {
      name: 'starve',
      text: 'Pop six jobs without `digest` getting its turn.',
      isReached: ({ keys }) => keys.list(MAIL.active).length >= 6 && !keys.list(MAIL.active).includes('digest'),
    },
    {
      name: 'in-between',
      text: 'Pop another job between `invoice` and `receipt`.',
      isReached({ keys }) {
        const newestFirst = keys.list(MAIL.active);
        return newestFirst.indexOf('invoice') - newestFirst.indexOf('receipt') > 1;
      },
    },
  ],
};
