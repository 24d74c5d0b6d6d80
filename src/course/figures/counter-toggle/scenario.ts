import { MAIL, prioritizedScore } from '#engine/queue/index.ts';
import { toBytes } from '#engine/redis/index.ts';
import {
  oneOf,
  type ActionContext,
  type Frame,
  type MomentSpec,
  type Result,
  type Scenario,
} from '#engine/replay/index.ts';
import { code, count, ordinal } from '#lib/words.ts';

export type Counter = 'on' | 'off';

export interface CounterToggleState {
  readonly counter: Counter;
  /** Job names as byte strings, in arrival order. */
  readonly arrivals: readonly string[];
  /** The job whose name Redis is comparing with the others’. */
  readonly comparing?: string | undefined;
  /** How many times the switch has been flipped. Each flip empties the queue and adds the jobs again. */
  readonly flips: number;
}

export type CounterToggleActions = {
  counter: readonly [Counter];
  add: readonly [name: string];
};

export const PRIORITY = 1;
export const INITIAL_JOBS = ['zeta', 'alpha', 'mid'];
const MAX_JOBS = 5;
export const MAX_NAME_LENGTH = 12;

/** How long each part of adding a job is shown, in ms. In a refill, `brisk` replaces both `stamp` and `drop`. */
const PACE = { empty: 1100, brisk: 530, lineUp: 700, stamp: 950, drop: 750, compare: 1500, overtake: 1100 };
const VERDICTS: Readonly<Record<Counter, string>> = {
  off: 'Added again without the counter, the jobs have equal scores, so Redis orders them by name.',
  on: 'Added again with the counter, each job has a higher score than the last, so they keep their order.',
};

type Context = Pick<ActionContext<CounterToggleState>, 'send' | 'prepare' | 'moment'>;

/** Names that the reader typed stay out of sentences, where a backtick would be read as markup. */
const nameOf = (id: string): string => (INITIAL_JOBS.includes(id) ? code(id) : 'Your job');

/** Gives a job the next number, and adds it. @returns the moment in which it joins the set */
function addNumbered(
  { send, prepare, moment }: Context,
  state: CounterToggleState,
  id: string,
): MomentSpec<CounterToggleState> {
  // If the reader interrupted this step, the job may already have its number.
  const issued = Number(prepare('GET', MAIL.pc));
  const number = issued > state.arrivals.indexOf(id) ? issued : Number(send('INCR', MAIL.pc));
  moment({ state, sentence: `${nameOf(id)} takes number ${number}, and adds it to its score.`, ms: PACE.stamp });
  send('ZADD', MAIL.prioritized, prioritizedScore(PRIORITY, number), id);
  return { state, ms: PACE.drop };
}

/** Adds a job that ties with the others, and shows it at the back first. @returns the moment in which it takes its rank */
function addTied(
  { send, prepare, moment }: Context,
  state: CounterToggleState,
  id: string,
): MomentSpec<CounterToggleState> {
  send('ZADD', MAIL.prioritized, prioritizedScore(PRIORITY, 0), id);
  if (prepare('ZCARD', MAIL.prioritized) === 1)
    return { state, sentence: `${nameOf(id)} is added first.`, ms: PACE.drop };
  const sentence = `${nameOf(id)} has the same score, so Redis compares the names.`;
  moment({ state: { ...state, comparing: id }, sentence, ms: PACE.compare });
  const passed = Number(prepare('ZREVRANK', MAIL.prioritized, id));
  const result = passed > 0 ? `goes ahead of ${count(passed, 'older job')}` : 'stays at the back';
  return { state, sentence: `${nameOf(id)} ${result}, because of its name.`, ms: PACE.overtake };
}

const ADDERS = { on: addNumbered, off: addTied };

/** Adds any of the jobs that are not in the set yet. */
function addWaiting(context: Context, state: CounterToggleState, jobs: readonly string[]): void {
  for (const id of jobs)
    if (context.prepare('ZSCORE', MAIL.prioritized, id) === null)
      context.moment(ADDERS[state.counter](context, state, id));
}

/** Starts from an empty set, because a job that had no number would run ahead of every job that had one. */
function addAll(context: Context, state: CounterToggleState): Result<CounterToggleState> {
  const { counter, arrivals } = state;
  context.send('DEL', MAIL.prioritized, MAIL.pc);
  const sentence = `The jobs are added again${counter === 'on' ? ', and each takes the next number' : ''}.`;
  context.moment({ state, sentence, ms: PACE.empty });
  // Numbering is the same for every job, so it needs only one sentence.
  const brisk: Context = { ...context, moment: (spec) => context.moment({ ...spec, sentence, ms: PACE.brisk }) };
  addWaiting(counter === 'on' ? brisk : context, state, arrivals);
  return { state, sentence: VERDICTS[counter] };
}

function start({ send }: Pick<Context, 'send'>): Result<CounterToggleState> {
  for (const id of INITIAL_JOBS) send('ZADD', MAIL.prioritized, prioritizedScore(PRIORITY, 0), id);
  const sentence = 'All the scores are equal, so Redis orders the jobs by name.';
  return { state: { counter: 'off', arrivals: INITIAL_JOBS, flips: 0 }, sentence };
}

/** Why a job with this name cannot be added, if it cannot. */
export function problemWithName({ arrivals }: CounterToggleState, name: string): string | undefined {
  if (arrivals.length === MAX_JOBS) return `This figure holds ${MAX_JOBS} jobs. Press Reset to start again.`;
  if (name.trim() === '') return 'Type a name for the job first.';
  return arrivals.includes(toBytes(name)) ? 'That name is taken: members of a sorted set are unique.' : undefined;
}

function add(context: ActionContext<CounterToggleState>, name: string): Result<CounterToggleState> {
  const { prepare, moment, state } = context;
  const problem = problemWithName(state, name);
  if (problem) {
    addWaiting({ ...context, moment: (spec) => moment({ ...spec, sentence: problem }) }, state, state.arrivals);
    return { state, sentence: problem };
  }
  const id = toBytes(name);
  const added = { ...state, arrivals: [...state.arrivals, id] };
  moment({ state: added, sentence: `Your job arrives ${ordinal(added.arrivals.length)}.`, ms: PACE.lineUp });
  addWaiting(context, added, state.arrivals);
  ADDERS[state.counter](context, added, id);
  const rank = Number(prepare('ZRANK', MAIL.prioritized, id));
  const reason = state.counter === 'on' ? 'it has the highest arrival number' : 'that is where its name sorts';
  return {
    state: added,
    sentence: `Your job runs ${ordinal(rank + 1)}, because ${reason}.`,
  };
}

const headOf = ({ keys }: Frame<CounterToggleState>): string | undefined => keys.sortedSet(MAIL.prioritized)[0]?.member;

/** Ignores spaces around the name, which older links can have. */
const hasAbc = ({ arrivals }: CounterToggleState): boolean => arrivals.some((name) => name.trim() === 'abc');

/** Jobs of one priority, with and without an arrival number in the score. */
export const counterToggle: Scenario<CounterToggleState, CounterToggleActions> = {
  id: 'counter-toggle',
  watch: () => [MAIL.prioritized, MAIL.pc],
  start,
  interrupt: ({ state }) => ({ ...state, comparing: undefined }),
  actions: {
    counter: {
      params: [oneOf(['on', 'off'])],
      // The first flip shows the counter at work. After that, the reader is comparing the two orders.
      immediate: ({ flips }) => flips > 1,
      run: (context, counter) => addAll(context, { ...context.state, counter, flips: context.state.flips + 1 }),
    },
    add: { params: [{ ...oneOf<string>(['Zulu', '10', 'mid']), maxLength: MAX_NAME_LENGTH }], run: add },
  },
  goals: [
    {
      name: 'first-come',
      text: 'With the counter on, add the job `abc` in Options. Where does it go?',
      isReached: ({ state }) => state.counter === 'on' && hasAbc(state),
      needsReset: ({ state }) => state.arrivals.length === MAX_JOBS && !hasAbc(state),
    },
    {
      name: 'jump-the-queue',
      text: 'Turn the counter off, so that a job you added runs first.',
      isReached: (frame) => frame.state.arrivals.indexOf(headOf(frame) ?? '') >= INITIAL_JOBS.length,
      needsReset: ({ state: { arrivals } }) =>
        arrivals.length === MAX_JOBS && INITIAL_JOBS.includes(arrivals.toSorted()[0]!),
    },
  ],
};
