import { MAIL } from '#emq/keys.ts';
import { whole, type ActionContext, type Result, type Scenario } from '#replay/index.ts';
import { clockTime, count, duration } from '#ui/words.ts';
import { OPENS } from '../shared/data/jobs.ts';
import { mostAtOnce, runsOf, skippedSlots, type Plan, type Run } from './runs.ts';

export interface CadenceState extends Plan {
  /** The runs started so far. */
  readonly runs: readonly Run[];
}

export type CadenceActions = {
  take: readonly [];
  /** In s. */
  length: readonly [seconds: number];
  /** In s. */
  absence: readonly [seconds: number];
  concurrency: readonly [number];
};

const ID = 'digest';

/** Starts the next run, which overwrites its slot with the following one. */
function take({ send, state }: ActionContext<CadenceState>): Result<CadenceState> {
  const runs = runsOf(state).slice(0, state.runs.length + 1);
  if (runs.length === state.runs.length) return { state, sentence: 'The timeline ends here. Reset to start again.' };
  const { slot, taken, next } = runs.at(-1)!;
  send('ZSCORE', MAIL.repeat, ID);
  send('ZADD', MAIL.repeat, next, ID);
  const late = taken === slot ? 'on time' : `${duration(taken - slot)} late`;
  const skipped = skippedSlots(runs.slice(-1)).length;
  const past = skipped === 0 ? '' : `, and ${count(skipped, 'slot')} ${skipped === 1 ? 'is' : 'are'} skipped`;
  return {
    state: { ...state, runs },
    sentence: `The ${clockTime(slot)} job starts ${late}. The next is due at ${clockTime(next)}${past}.`,
  };
}

/** Replays the whole timeline with new settings. */
function change({ send, prepare, state }: ActionContext<CadenceState>, changed: Partial<Plan>): Result<CadenceState> {
  const plan = { ...state, ...changed };
  const runs = runsOf(plan);
  const { slot, next } = runs.at(-1)!;
  prepare('ZADD', MAIL.repeat, slot, ID);
  send('ZSCORE', MAIL.repeat, ID);
  send('ZADD', MAIL.repeat, next, ID);
  const most = mostAtOnce(runs);
  const crowd = most === 1 ? 'never overlap' : `overlap, up to ${most} at a time`;
  return {
    state: { ...plan, runs },
    sentence: `At concurrency ${plan.concurrency}, runs of ${plan.length / 1000} s ${crowd}, with ${count(skippedSlots(runs).length, 'slot')} skipped.`,
  };
}

/** An interval schedule whose worker can be slow, late or concurrent. */
export const cadence: Scenario<CadenceState, CadenceActions> = {
  id: 'cadence',
  watch: () => [MAIL.repeat],
  start({ send }) {
    send('ZADD', MAIL.repeat, OPENS, ID);
    return {
      state: { length: 90_000, absence: 0, concurrency: 1, runs: [] },
      sentence: 'Run 4 starts after 21:04, too late to schedule run 5.',
    };
  },
  actions: {
    take: { params: [], run: take },
    length: {
      params: [whole(5, 240)],
      continuous: true,
      run: (context, seconds) => change(context, { length: seconds * 1000 }),
    },
    absence: {
      params: [whole(0, 300)],
      continuous: true,
      run: (context, seconds) => change(context, { absence: seconds * 1000 }),
    },
    concurrency: { params: [whole(1, 3)], run: (context, concurrency) => change(context, { concurrency }) },
  },
  goals: [
    {
      name: 'skip-one',
      text: 'Skip exactly one slot.',
      isReached: ({ state }) => skippedSlots(runsOf(state)).length === 1,
    },
    {
      name: 'three',
      text: 'Make three runs overlap.',
      isReached: ({ state }) => mostAtOnce(state.runs) === 3,
    },
  ],
};
