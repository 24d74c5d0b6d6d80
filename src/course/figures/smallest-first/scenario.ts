import { scoredMembers, type ScoredMember } from '#engine/redis/index.ts';
import { oneOf, whole, type ActionContext, type Result, type Scenario } from '#engine/replay/index.ts';
import { code } from '#lib/words.ts';
import { describePosition } from '../shared/scenarios/position.ts';

export interface SmallestFirstState {
  /** The jobs that the worker has run, in order. */
  readonly taken: readonly ScoredMember[];
  /** The job whose score just changed, and its rank before that. */
  readonly moved?: { readonly member: string; readonly from: number };
}

export type SmallestFirstActions = {
  score: readonly [job: string, score: number];
  run: readonly [];
  again: readonly [];
};

export const KEY = 'jobs';
export const URGENT = 'password';
export const SCORES = whole(1, 10);
export const INITIAL_SCORES = { newsletter: 3, report: 5, invoice: 6, backup: 8, password: 9 };

function addJobs({ prepare, send }: ActionContext<unknown>): Result<SmallestFirstState> {
  for (const [job, score] of Object.entries(INITIAL_SCORES)) prepare('ZADD', KEY, score, job);
  send('ZRANGE', KEY, 0, 0);
  return { state: { taken: [] }, sentence: '`password` is stuck at the back of the queue.' };
}

function setScore(
  { send, prepare, state }: ActionContext<SmallestFirstState>,
  job: string,
  score: number,
): Result<SmallestFirstState> {
  const from = prepare('ZRANK', KEY, job);
  if (from === null) return { state, sentence: `${code(job)} has already run.` };
  send('ZADD', KEY, score, job);
  const [head, second] = scoredMembers(prepare('ZRANGE', KEY, 0, 1, 'WITHSCORES'));
  const position = head!.member === job ? '' : `${code(job)} is ${describePosition(prepare, KEY, job)}. `;
  const next =
    head!.score === second?.score
      ? `Redis breaks a tie by name, so ${code(head!.member)} runs before ${code(second.member)}.`
      : `${code(head!.member)} has the smallest score, so it runs next.`;
  return { state: { ...state, moved: { member: job, from: Number(from) } }, sentence: position + next };
}

function runNext({ send, state }: ActionContext<SmallestFirstState>): Result<SmallestFirstState> {
  const [job] = scoredMembers(send('ZPOPMIN', KEY));
  if (!job) return { state, sentence: 'Every job has run, so the set is empty.' };
  return {
    state: { taken: [...state.taken, job] },
    sentence: `The worker took ${code(job.member)}, because ${job.score} was the smallest score.`,
  };
}

/** A few jobs with small scores, and a worker that takes the smallest. */
export const smallestFirst: Scenario<SmallestFirstState, SmallestFirstActions> = {
  id: 'smallest-first',
  watch: () => [KEY],
  start: addJobs,
  actions: {
    score: { params: [oneOf(Object.keys(INITIAL_SCORES)), SCORES], continuous: 'per-target', run: setScore },
    run: { params: [], run: runNext },
    again: { params: [], run: addJobs },
  },
  goals: [
    {
      name: 'jump-ahead',
      text: 'Run `password` while other jobs are still waiting.',
      isReached: ({ state, keys }) => state.taken.at(-1)?.member === URGENT && keys.sortedSet(KEY).length > 0,
      needsReset: ({ state, keys }) =>
        keys.sortedSet(KEY).length < 2 || state.taken.some(({ member }) => member === URGENT),
    },
  ],
};
