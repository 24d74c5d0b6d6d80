import { MAIL } from '#emq/keys.ts';
import { countDue, promote, promoteAll } from '#emq/steps/promote.ts';
import { oneOf, type Frame, type Scenario, type ActionContext, type Result } from '#replay/index.ts';
import { DELAYED, destination, RANKED, setUp, WAITING } from '../shared/scenarios/delayed-jobs.ts';
import { OPENS } from '../shared/data/jobs.ts';
import { code, count } from '#ui/words.ts';

export interface PromoteState {
  /** The jobs that were promoted by name, in order. */
  readonly promoted: readonly string[];
  /** The job that this step failed to promote. */
  readonly refused: string | undefined;
  /** The jobs that this step moved. */
  readonly moved: readonly string[];
}

export type PromoteActions = {
  promote: readonly [id: string];
  all: readonly [];
};

/** Includes two jobs that are not delayed. */
const IDS = [...DELAYED.map(({ id }) => id), WAITING, RANKED.id];

function promoteByName({ state, send }: ActionContext<PromoteState>, id: string): Result<PromoteState> {
  const promoted = promote(send, MAIL, id);
  if (!promoted) {
    return {
      state: { ...state, refused: id, moved: [] },
      sentence: `${code(id)} is not in the delayed set, so nothing moves and the script returns −3.`,
    };
  }
  return {
    state: { promoted: [...state.promoted, id], refused: undefined, moved: [id] },
    sentence: `${code(id)} skips its delay and joins ${destination(promoted)}. No other job moves.`,
  };
}

function promoteEvery({ state, send }: ActionContext<PromoteState>): Result<PromoteState> {
  const jobs = promoteAll(send, MAIL);
  return {
    state: { ...state, refused: undefined, moved: jobs },
    sentence: `${code('queue.promoteJobs()')} moved ${count(jobs.length, 'job')} to the wait list, ignoring priorities.`,
  };
}

/** Ready jobs in run order: the wait list, then the prioritized set. */
function runOrder({ keys }: Frame<PromoteState>): string[] {
  return [...keys.list(MAIL.wait).toReversed(), ...keys.sortedSet(MAIL.prioritized).map(({ member }) => member)];
}

/** Promotes a delayed job by name, regardless of its due time. */
export const promoteOne: Scenario<PromoteState, PromoteActions> = {
  id: 'promote-one',
  watch: () => [MAIL.delayed, MAIL.wait, MAIL.prioritized, MAIL.pc],
  start(context) {
    setUp(context);
    const jobs = Number(context.send('ZCARD', MAIL.delayed));
    const due = countDue(context.send, MAIL, OPENS);
    return {
      state: { promoted: [], refused: undefined, moved: [] },
      sentence: `${count(jobs, 'job')} are delayed, and ${count(due, 'job')} are due yet.`,
    };
  },
  actions: {
    promote: { params: [oneOf(IDS)], run: promoteByName },
    all: { params: [], run: promoteEvery },
  },
  goals: [
    {
      name: 'twice',
      text: 'Try to promote the same job twice.',
      isReached: ({ state: { promoted, refused } }) => refused !== undefined && promoted.includes(refused),
    },
    {
      name: 'tier-2-first',
      text: 'Get `report` queued ahead of `alert`.',
      isReached(frame) {
        const ready = runOrder(frame);
        return ready.includes('alert') && ready.includes('report') && ready.indexOf('report') < ready.indexOf('alert');
      },
    },
  ],
};
