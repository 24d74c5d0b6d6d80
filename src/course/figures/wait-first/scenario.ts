/** This figure shows that jobs in the wait list run before prioritized ones. */
import { enqueue, MAIL, takeJob, unpackPrioritized } from '#engine/queue/index.ts';
import { scoredMembers, type ScoredMember, type Send } from '#engine/redis/index.ts';
import { whole, type Scenario, type ActionContext, type Result } from '#engine/replay/index.ts';
import { code } from '#lib/words.ts';

export interface WaitFirstState {
  /** Every job added so far, with its priority. */
  readonly priorities: Readonly<Record<string, number>>;
  /** How many jobs were taken from the wait list while a priority 1 job was waiting. */
  readonly overtakes: number;
  /** The job that was just added. */
  readonly latest?: string;
}

export type WaitFirstActions = {
  pop: readonly [];
  again: readonly [];
  add: readonly [tier: number];
};

/** In arrival order. Priority 0 means none. */
export const INITIAL_JOBS = { 'job-1': 2, 'job-2': 1, 'job-3': 3, 'job-4': 1, 'job-5': 0 };

function add(run: Send, id: string, tier: number): string {
  const number = enqueue(run, MAIL, { id, tier });
  return tier === 0
    ? `${code(id)} has no priority, so it joins the wait list, ahead of every job that has one.`
    : `${code(id)} joins priority ${tier} with arrival number ${number}.`;
}

function start({ prepare, send }: ActionContext<unknown>): Result<WaitFirstState> {
  prepare('DEL', MAIL.wait, MAIL.prioritized, MAIL.active, MAIL.pc);
  for (const [id, tier] of Object.entries(INITIAL_JOBS)) add(tier === 0 ? send : prepare, id, tier);
  return {
    state: { priorities: INITIAL_JOBS, overtakes: 0 },
    sentence: '`job-5` was added last. It has no priority, so it is in the wait list.',
  };
}

const hasUrgentJob = (set: readonly ScoredMember[]): boolean =>
  set.some(({ score }) => unpackPrioritized(score).tier === 1);

function pop({
  send,
  prepare,
  state: { priorities, overtakes },
}: ActionContext<WaitFirstState>): Result<WaitFirstState> {
  const state = { priorities, overtakes };
  const isUrgentWaiting = hasUrgentJob(scoredMembers(prepare('ZRANGE', MAIL.prioritized, 0, 0, 'WITHSCORES')));
  const hadCounter = prepare('EXISTS', MAIL.pc) === 1;
  const taken = takeJob(send, MAIL);
  if (!taken) {
    const counter = hadCounter ? ', so the script deletes the counter `pc`. Arrival numbers restart at 1' : '';
    return { state, sentence: `The queue is empty${counter}.` };
  }
  const { id, score } = taken;
  if (score === undefined)
    return {
      state: { priorities, overtakes: overtakes + Number(isUrgentWaiting) },
      sentence: `The worker checks the wait list first, so it takes ${code(id)}, which has no priority.`,
    };
  const { tier, arrival } = unpackPrioritized(score);
  return {
    state,
    sentence: `The wait list is empty, so the worker pops ${code(id)}: priority ${tier}, arrival ${arrival}.`,
  };
}

/** A worker that takes job after job: the wait list, then the smallest score. */
export const waitFirst: Scenario<WaitFirstState, WaitFirstActions> = {
  id: 'zpopmin-head',
  watch: () => [MAIL.wait, MAIL.prioritized, MAIL.active, MAIL.pc],
  start,
  actions: {
    pop: { params: [], run: pop },
    again: { params: [], run: start },
    add: {
      params: [whole(0, 4)],
      run({ send, state }, tier) {
        const id = `job-${Object.keys(state.priorities).length + 1}`;
        return {
          state: { ...state, priorities: { ...state.priorities, [id]: tier }, latest: id },
          sentence: add(send, id, tier),
        };
      },
    },
  },
  goals: [
    {
      name: 'starve-urgent',
      text: 'Make three jobs run before priority 1.',
      isReached: ({ state }) => state.overtakes >= 3,
      needsReset: ({ keys }) => !hasUrgentJob(keys.sortedSet(MAIL.prioritized)),
    },
    {
      name: 'from-one',
      text: 'Make the arrival numbers restart at 1.',
      isReached: ({ keys }) =>
        keys.list(MAIL.wait).length + keys.sortedSet(MAIL.prioritized).length === 0 &&
        keys.string(MAIL.pc) === undefined,
    },
  ],
};
