import { countDue, MAIL, promote, promoteAll } from '#engine/queue/index.ts';
import { oneOf, type Scenario, type ActionContext, type Result } from '#engine/replay/index.ts';
import { code, count, list } from '#lib/words.ts';
import { DELAYED, RANKED, setUp, WAITING } from '../shared/scenarios/delayed-jobs.ts';
import { hiding } from '../shared/scenarios/hiding.ts';
import { OPENS } from '../shared/data/jobs.ts';

export interface PromoteState {
  /** The jobs that were promoted by name, in order. */
  readonly promoted: readonly string[];
  /** The job that this step failed to promote. */
  readonly refused: string | undefined;
}

export type PromoteActions = {
  promote: readonly [id: string];
  all: readonly [];
  again: readonly [];
};

/** Includes two jobs that are not delayed. */
const IDS = [...DELAYED.map(({ id }) => id), WAITING, RANKED.id];

function promoteByName(context: ActionContext<PromoteState>, id: string): Result<PromoteState> {
  const { state, prepare } = context;
  const promoted = promote(hiding(context, 'HSET'), MAIL, id);
  if (!promoted) {
    return {
      state: { ...state, refused: id },
      sentence: `${code(id)} is not in the delayed set, so nothing moves and the script returns −3.`,
    };
  }
  const ready = [
    ...(prepare('LRANGE', MAIL.wait, 0, -1) as string[]).toReversed(),
    ...(prepare('ZRANGE', MAIL.prioritized, 0, -1) as string[]),
  ];
  const ahead = ready.slice(0, ready.indexOf(id));
  return {
    state: { promoted: [...state.promoted, id], refused: undefined },
    sentence: `${code(id)} skips its delay, but it still waits behind ${list(ahead.map(code))}.`,
  };
}

function promoteEvery(context: ActionContext<PromoteState>): Result<PromoteState> {
  const due = countDue(context.prepare, MAIL, OPENS);
  const { length } = promoteAll(hiding(context, 'HGET'), MAIL);
  const outcome =
    length === 0
      ? 'found no delayed jobs, so nothing moves'
      : `took every delayed job. It promoted ${length}, although ${count(due, 'job')} were due`;
  return {
    state: { ...context.state, refused: undefined },
    sentence: `${code('queue.promoteJobs()')} ${outcome}.`,
  };
}

function begin(context: ActionContext<unknown>): Result<PromoteState> {
  setUp(context);
  const jobs = Number(context.send('ZCARD', MAIL.delayed));
  const due = countDue(context.send, MAIL, OPENS);
  return {
    state: { promoted: [], refused: undefined },
    sentence: `${count(jobs, 'job')} are delayed, and ${count(due, 'job')} are due yet.`,
  };
}

/** Promotes a delayed job by name, regardless of its due time. */
export const promoteOne: Scenario<PromoteState, PromoteActions> = {
  id: 'promote-one',
  watch: () => [MAIL.delayed, MAIL.wait, MAIL.prioritized, MAIL.pc],
  start: begin,
  actions: {
    promote: { params: [oneOf(IDS)], run: promoteByName },
    all: { params: [], run: promoteEvery },
    again: { params: [], run: begin },
  },
  goals: [
    {
      name: 'twice',
      text: 'Try to promote the same job twice.',
      isReached: ({ state: { promoted, refused } }) => refused !== undefined && promoted.includes(refused),
      needsReset: ({ state, keys }) =>
        !state.promoted.includes('alert') && !keys.sortedSet(MAIL.delayed).some(({ member }) => member === 'alert'),
    },
    {
      name: 'all-early',
      text: 'Use “Promote all” to release a job that isn’t due.',
      isReached: ({ state, keys }) => keys.sortedSet(MAIL.delayed).length + state.promoted.length < DELAYED.length,
      needsReset: ({ state }) => state.promoted.length === DELAYED.length,
    },
  ],
};
