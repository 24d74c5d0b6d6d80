import { addPrioritized, MAIL, takeJob, unpackPrioritized } from '#engine/queue/index.ts';
import { scoredMembers, type ScoredMember } from '#engine/redis/index.ts';
import { whole, type ActionContext, type Result, type Scenario } from '#engine/replay/index.ts';
import { code, count } from '#lib/words.ts';
import { hiding } from '../shared/scenarios/hiding.ts';

export interface ZpopminState {
  /** How many jobs have been added so far. */
  readonly added: number;
  /** What each `ZPOPMIN` returned, oldest first. */
  readonly popped: readonly ScoredMember[];
  /** The job that was just added. */
  readonly latest?: string | undefined;
  /** Set once a busy day has gone on long enough to say why `digest` is still waiting. */
  readonly hasBeenBusy?: true;
  /** Set by the reader's own pop, until a new job overtakes an older one. */
  readonly isStepping?: boolean | undefined;
  /** How many of the challenge's presses the reader has made, in order. */
  readonly presses: number;
}

export type ZpopminActions = {
  pop: readonly [];
  add: readonly [priority: number];
  again: readonly [];
  busy: readonly [];
};

/** In arrival order. */
export const INITIAL_JOBS = { invoice: 2, reset: 1, digest: 3, alert: 1, receipt: 2 };
const INITIAL_COUNT = Object.keys(INITIAL_JOBS).length;
/** The job that urgent jobs keep waiting. */
export const STARVED = 'digest';

/** What the challenge asks for. Other presses may come in between, because it can appear after any number of pops. */
const CHALLENGE = ['pop', 'pop', 'pop', 'urgent', 'pop'] as const;

const BUSY_ROUNDS = 5;
/** How long each add and each pop is shown, in ms. The first round is slow enough to read. */
const PACE = { first: 1700, later: 680 };

const nameOf = (arrival: number): string => `job-${arrival}`;

/** The jobs that the reader has added, oldest first. */
export const listNewcomers = ({ added }: ZpopminState): string[] =>
  Array.from({ length: added - INITIAL_COUNT }, (_, index) => nameOf(INITIAL_COUNT + index + 1));

const countPress = (state: ZpopminState, press: (typeof CHALLENGE)[number]): ZpopminState =>
  CHALLENGE[state.presses] === press ? { ...state, presses: state.presses + 1 } : state;

function start({ prepare, send }: ActionContext<unknown>): Result<ZpopminState> {
  prepare('DEL', MAIL.prioritized, MAIL.active, MAIL.pc);
  for (const [id, tier] of Object.entries(INITIAL_JOBS)) addPrioritized(prepare, MAIL, { id, tier });
  const [head] = scoredMembers(send('ZRANGE', MAIL.prioritized, 0, 0, 'WITHSCORES'));
  return {
    state: { added: INITIAL_COUNT, popped: [], presses: 0 },
    sentence: `${code(head!.member)} has the smallest score, so it is the head.`,
  };
}

function pop(context: ActionContext<ZpopminState>): Result<ZpopminState> {
  let state = { ...context.state, latest: undefined };
  const hadCounter = context.prepare('EXISTS', MAIL.pc) === 1;
  // The wait list is always empty here; the next figure covers it.
  const taken = takeJob(hiding(context, 'RPOPLPUSH'), MAIL);
  if (taken?.score === undefined) {
    const counter = hadCounter ? ', so the queue deletes its arrival counter' : '';
    return { state, sentence: `The pop returns nothing${counter}.` };
  }
  state = { ...state, popped: [...state.popped, { member: taken.id, score: taken.score }] };
  if (taken.id === STARVED)
    return { state, sentence: `The worker finally pops ${code(STARVED)}, because no smaller score is left.` };
  const { tier, arrival } = unpackPrioritized(taken.score);
  return {
    state,
    sentence: `The worker pops ${code(taken.id)}, which had the smallest score: priority ${tier}, arrival ${arrival}.`,
  };
}

function add({ send, prepare, state }: ActionContext<ZpopminState>, priority: number): Result<ZpopminState> {
  const id = nameOf(state.added + 1);
  addPrioritized(send, MAIL, { id, tier: priority });
  const overtaken = Number(prepare('ZREVRANK', MAIL.prioritized, id));
  return {
    state: { ...state, added: state.added + 1, latest: id, isStepping: state.isStepping && overtaken === 0 },
    sentence: `${code(id)} joins the back of priority ${priority}${overtaken > 0 ? `, ahead of ${count(overtaken, 'older job')}` : ''}.`,
  };
}

/** Adds an urgent job for every pop. If `digest` has already run, it starts again first. */
function playBusyDay(context: ActionContext<ZpopminState>): Result<ZpopminState> {
  const { prepare, moment } = context;
  let { state } = context;
  if (prepare('ZSCORE', MAIL.prioritized, STARVED) === null) {
    ({ state } = start(context));
    moment({ state, sentence: 'The day starts again with the original five jobs.', ms: PACE.first });
  }
  // The rush takes the reader's urgent job, so they need another one to pop.
  if (state.presses === CHALLENGE.length - 1) state = { ...state, presses: state.presses - 1 };
  const sentence = `While urgent jobs arrive as fast as the worker pops them, ${code(STARVED)} never runs.`;
  for (let round = 1; round <= BUSY_ROUNDS; round += 1) {
    const [ms, caption] = round === 1 ? [PACE.first, {}] : [PACE.later, { sentence }];
    if (round > 1) state = { ...state, hasBeenBusy: true };
    const added = add({ ...context, state }, 1);
    moment({ ...added, ...caption, ms });
    const popped = pop({ ...context, state: added.state });
    if (round < BUSY_ROUNDS) moment({ ...popped, ...caption, ms });
    ({ state } = popped);
  }
  return { state, sentence };
}

/** A worker pops the smallest score, while the reader adds jobs in between. */
export const zpopmin: Scenario<ZpopminState, ZpopminActions> = {
  id: 'zpopmin',
  watch: () => [MAIL.prioritized, MAIL.active, MAIL.pc],
  start,
  actions: {
    pop: {
      params: [],
      run: (context) => pop({ ...context, state: { ...countPress(context.state, 'pop'), isStepping: true } }),
    },
    add: {
      params: [whole(1, 3)],
      run: (context, priority) =>
        add(priority === 1 ? { ...context, state: countPress(context.state, 'urgent') } : context, priority),
    },
    again: { params: [], run: start },
    busy: { params: [], continuesOnRepeat: true, run: playBusyDay },
  },
  goals: [
    {
      name: 'in-between',
      text: 'Pop three jobs, add an urgent one, and pop again.',
      isReached: ({ state }) => state.presses === CHALLENGE.length,
      needsReset: ({ keys }) => keys.sortedSet(MAIL.prioritized).length === 0,
    },
  ],
};
