import { MAIL } from '#emq/keys.ts';
import { prioritizedScore } from '#emq/scores.ts';
import { addPrioritized } from '#emq/steps/add.ts';
import { toBytes, type Send } from '#redis/index.ts';
import { oneOf, type ActionContext, type Frame, type Result, type Scenario } from '#replay/index.ts';
import { ordinal } from '#ui/words.ts';

export type Counter = 'on' | 'off';

export interface CounterToggleState {
  readonly counter: Counter;
  /** Job names as byte strings, in arrival order. */
  readonly arrivals: readonly string[];
}

export type CounterToggleActions = {
  counter: readonly [Counter];
  add: readonly [name: string];
};

const PRIORITY = 1;
const INITIAL_JOBS = ['zeta', 'alpha', 'mid'];
const MAX_JOBS = 5;
export const MAX_NAME_LENGTH = 12;

function addJob(send: Send, counter: Counter, id: string): void {
  if (counter === 'on') addPrioritized(send, MAIL, { id, tier: PRIORITY });
  else send('ZADD', MAIL.prioritized, prioritizedScore(PRIORITY, 0), id);
}

function addAll({ prepare, send }: ActionContext<unknown>, state: CounterToggleState): Result<CounterToggleState> {
  prepare('DEL', MAIL.prioritized, MAIL.pc);
  for (const id of state.arrivals) addJob(send, state.counter, id);
  const sentence =
    state.counter === 'on'
      ? 'Every job gets the next number from the counter, so the jobs run in the order they were added.'
      : 'All the scores are equal, so Redis orders the jobs by name.';
  return { state, sentence };
}

/** Why a job with this name cannot be added, if it cannot. */
export function problemWithName({ arrivals }: CounterToggleState, name: string): string | undefined {
  if (arrivals.length === MAX_JOBS) return `This figure holds ${MAX_JOBS} jobs. Press Back to make room.`;
  if (name.trim() === '') return 'Type a name for the job first.';
  return arrivals.includes(toBytes(name)) ? 'That name is taken: members of a sorted set are unique.' : undefined;
}

function add({ send, prepare, state }: ActionContext<CounterToggleState>, name: string): Result<CounterToggleState> {
  const problem = problemWithName(state, name);
  if (problem) return { state, sentence: problem };
  const id = toBytes(name);
  addJob(send, state.counter, id);
  const rank = Number(prepare('ZRANK', MAIL.prioritized, id));
  const reason = state.counter === 'on' ? 'it has the highest arrival number' : 'that is where its name sorts';
  return {
    state: { ...state, arrivals: [...state.arrivals, id] },
    sentence: `Your job runs ${ordinal(rank + 1)}, because ${reason}.`,
  };
}

const headOf = ({ keys }: Frame<CounterToggleState>): string | undefined => keys.sortedSet(MAIL.prioritized)[0]?.member;

/** Jobs of one priority, with and without an arrival number in the score. */
export const counterToggle: Scenario<CounterToggleState, CounterToggleActions> = {
  id: 'counter-toggle',
  watch: () => [MAIL.prioritized, MAIL.pc],
  start: (context) => addAll(context, { counter: 'off', arrivals: INITIAL_JOBS }),
  actions: {
    counter: {
      params: [oneOf(['on', 'off'])],
      run: (context, counter) => addAll(context, { ...context.state, counter }),
    },
    add: { params: [{ ...oneOf<string>(['Zulu', '10', 'mid']), maxLength: MAX_NAME_LENGTH }], run: add },
  },
  goals: [
    { name: 'first-come', text: 'Make `zeta` run first.', isReached: (frame) => headOf(frame) === 'zeta' },
    {
      name: 'jump-the-queue',
      text: 'Add a job of your own and make it run first.',
      isReached: (frame) => frame.state.arrivals.indexOf(headOf(frame) ?? '') >= INITIAL_JOBS.length,
    },
  ],
};
