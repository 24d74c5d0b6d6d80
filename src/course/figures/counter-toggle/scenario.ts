import { MAIL, prioritizedScore } from '#engine/queue/index.ts';
import { toBytes, type Send } from '#engine/redis/index.ts';
import { oneOf, type ActionContext, type Frame, type Result, type Scenario } from '#engine/replay/index.ts';
import { ordinal } from '#lib/words.ts';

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

/** How long a job takes to collect its number, in ms. */
const TICKET_MS = 1500;

function addAllTied(prepare: Send, send: Send, arrivals: readonly string[]): Result<CounterToggleState> {
  prepare('DEL', MAIL.prioritized, MAIL.pc);
  for (const id of arrivals) send('ZADD', MAIL.prioritized, prioritizedScore(PRIORITY, 0), id);
  return {
    state: { counter: 'off', arrivals },
    sentence: 'All the scores are equal, so Redis orders the jobs by name.',
  };
}

/** Starts from an empty set, because a job that still had no number would run ahead of every job that had one. */
function numberAll({
  send,
  moment,
  state: { arrivals },
}: ActionContext<CounterToggleState>): Result<CounterToggleState> {
  send('DEL', MAIL.prioritized, MAIL.pc);
  const state: CounterToggleState = { counter: 'on', arrivals };
  moment({ state, sentence: 'Empty the queue, and add the same jobs again with the counter on.', ms: TICKET_MS });
  for (const id of arrivals) {
    const number = Number(send('INCR', MAIL.pc));
    send('ZADD', MAIL.prioritized, prioritizedScore(PRIORITY, number), id);
    if (number === arrivals.length) break;
    const sentence = `The ${ordinal(number)} job takes number ${number} from the counter, and adds it to its score.`;
    moment({ state, sentence, ms: TICKET_MS });
  }
  return { state, sentence: 'The numbers are now part of the scores, so the jobs run in the order they were added.' };
}

/** Why a job with this name cannot be added, if it cannot. */
export function problemWithName({ arrivals }: CounterToggleState, name: string): string | undefined {
  if (arrivals.length === MAX_JOBS) return `This figure holds ${MAX_JOBS} jobs. Press Back to make room.`;
  if (name.trim() === '') return 'Type a name for the job first.';
  return arrivals.includes(toBytes(name)) ? 'That name is taken: members of a sorted set are unique.' : undefined;
}

function add(
  { send, prepare, moment, state }: ActionContext<CounterToggleState>,
  name: string,
): Result<CounterToggleState> {
  const problem = problemWithName(state, name);
  if (problem) return { state, sentence: problem };
  const id = toBytes(name);
  const added = { ...state, arrivals: [...state.arrivals, id] };
  const number = state.counter === 'on' ? Number(send('INCR', MAIL.pc)) : 0;
  if (number > 0) moment({ state: added, sentence: `Your job takes number ${number}.`, ms: TICKET_MS });
  send('ZADD', MAIL.prioritized, prioritizedScore(PRIORITY, number), id);
  const rank = Number(prepare('ZRANK', MAIL.prioritized, id));
  const reason = state.counter === 'on' ? 'it has the highest arrival number' : 'that is where its name sorts';
  return {
    state: added,
    sentence: `Your job runs ${ordinal(rank + 1)}, because ${reason}.`,
  };
}

const headOf = ({ keys }: Frame<CounterToggleState>): string | undefined => keys.sortedSet(MAIL.prioritized)[0]?.member;

/** Jobs of one priority, with and without an arrival number in the score. */
export const counterToggle: Scenario<CounterToggleState, CounterToggleActions> = {
  id: 'counter-toggle',
  watch: () => [MAIL.prioritized, MAIL.pc],
  start: ({ prepare, send }) => addAllTied(prepare, send, INITIAL_JOBS),
  actions: {
    counter: {
      params: [oneOf(['on', 'off'])],
      run: (context, counter) =>
        counter === 'on' ? numberAll(context) : addAllTied(context.prepare, context.send, context.state.arrivals),
    },
    add: { params: [{ ...oneOf<string>(['Zulu', '10', 'mid']), maxLength: MAX_NAME_LENGTH }], run: add },
  },
  goals: [
    {
      name: 'first-come',
      text: 'Add a job that sorts first by name but runs last.',
      isReached: ({ keys, state }) => keys.sortedSet(MAIL.prioritized).at(-1)?.member === state.arrivals.toSorted()[0],
      needsReset: ({ state: { arrivals } }) =>
        arrivals.length === MAX_JOBS && arrivals.at(-1) !== arrivals.toSorted()[0],
    },
    {
      name: 'jump-the-queue',
      text: 'Make a job of your own run first.',
      isReached: (frame) => frame.state.arrivals.indexOf(headOf(frame) ?? '') >= INITIAL_JOBS.length,
      needsReset: ({ state: { arrivals } }) =>
        arrivals.length === MAX_JOBS && INITIAL_JOBS.includes(arrivals.toSorted()[0]!),
    },
  ],
};
