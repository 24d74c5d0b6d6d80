import { code, count } from '#lib/words.ts';
import { addDelayed, delayedScore, MAIL, millisecondBand } from '#engine/queue/index.ts';
import { scoredMembers } from '#engine/redis/index.ts';
import { oneOf, type Scenario, type ActionContext, type Result } from '#engine/replay/index.ts';
import { OPENS } from '../shared/data/jobs.ts';

export interface BandState {
  /** How many jobs were added, one at a time. */
  readonly added: number;
  /** How many of those were there before the reader added any. */
  readonly given: number;
  /** Whether the reader has removed a job after adding one. The jobs of “Fill it up” don't count as added. */
  readonly hasAddedAndRemoved?: true;
  /** Whether they have then added a job while a lower slot was free. */
  readonly hasSkipped: boolean;
}

export type BandActions = {
  alone: readonly [];
  add: readonly [];
  fill: readonly [];
  remove: readonly [id: string];
};

/** Every job’s due time, and that millisecond’s range of scores. */
export const DUE = OPENS + 60_000;
export const BAND = millisecondBand(DUE);
/** In insertion order. Later jobs are numbered. */
export const NAMES = [
  'report',
  'invoice',
  'survey',
  'backup',
  'welcome',
  'refund',
  'digest',
  'audit',
  'resize',
  'ping',
];
const AT_START = 4;

/** A score’s slot within the millisecond, from 0. */
export function slotOf(score: number): number {
  return score - BAND.min;
}

/** @param index in insertion order, from 0 */
export function jobName(index: number): string {
  return NAMES[index] ?? `job-${index + 1}`;
}

/** Starts again with only the first job. */
function alone({ send, prepare }: ActionContext<BandState>): Result<BandState> {
  const [first, second] = [jobName(0), jobName(1)];
  prepare('DEL', MAIL.delayed);
  addDelayed(prepare, MAIL, { id: first, due: DUE });
  send('ZRANGE', MAIL.delayed, 0, -1);
  return {
    state: { added: 1, given: 1, hasSkipped: false },
    sentence: `${code(first)} has tie-breaker 0. The next job, ${code(second)}, is due in the same millisecond.`,
  };
}

function add({ state, send, prepare }: ActionContext<BandState>): Result<BandState> {
  const id = jobName(state.added);
  addDelayed(send, MAIL, { id, due: DUE });
  const score = Number(prepare('ZSCORE', MAIL.delayed, id));
  const ties = Number(prepare('ZCOUNT', MAIL.delayed, score, score)) - 1;
  const free =
    slotOf(score) === 0 ? 'because no other job has this due time' : 'one above the highest in use, so it runs last';
  const why = ties === 0 ? free : `the last one. It ties with ${count(ties, 'job')}, so Redis sorts them by name`;
  const isAboveGap = Number(prepare('ZCOUNT', MAIL.delayed, BAND.min, `(${score}`)) < slotOf(score);
  const hasSkipped = state.hasSkipped || (isAboveGap && state.hasAddedAndRemoved === true);
  return {
    state: { ...state, added: state.added + 1, hasSkipped },
    sentence: `${code(id)} gets tie-breaker ${slotOf(score)}, ${why}.`,
  };
}

/** Adds jobs until only the last slot is free. */
function fill({ state, send, prepare }: ActionContext<BandState>): Result<BandState> {
  const [highest] = scoredMembers(prepare('ZRANGE', MAIL.delayed, -1, -1, 'WITHSCORES'));
  const pairs: (number | string)[] = [];
  for (let score = delayedScore(DUE, highest?.score); score < BAND.max; score = delayedScore(DUE, score)) {
    pairs.push(score, `j-${slotOf(score)}`);
  }
  if (pairs.length > 0) prepare('ZADD', MAIL.delayed, ...pairs);
  const jobs = Number(send('ZCOUNT', MAIL.delayed, BAND.min, BAND.max));
  const left = pairs.length > 0 ? 'only the last tie-breaker is available' : 'there was nothing to fill';
  return { state, sentence: `This millisecond has ${count(jobs, 'job')}, and ${left}.` };
}

function remove({ state, send, prepare }: ActionContext<BandState>, id: string): Result<BandState> {
  if (send('ZREM', MAIL.delayed, id) === 0) return { state, sentence: `There is no ${code(id)} to remove.` };
  const [highest] = scoredMembers(prepare('ZRANGE', MAIL.delayed, -1, -1, 'WITHSCORES'));
  let next = 'The other jobs keep their tie-breakers.';
  if (!highest) next = 'No jobs are left, so the next job gets tie-breaker 0.';
  else if (highest.score === BAND.max) next = 'The last tie-breaker is still taken, so the next job will tie.';
  return {
    state: state.added > state.given ? { ...state, hasAddedAndRemoved: true } : state,
    sentence: `${code(id)} is gone. ${next}`,
  };
}

/** How jobs due in the same millisecond share its 4096 scores. */
export const sameMillisecondBand: Scenario<BandState, BandActions> = {
  id: 'same-millisecond-band',
  watch: () => [MAIL.delayed],
  start({ prepare, send }) {
    for (const id of NAMES.slice(0, AT_START)) addDelayed(prepare, MAIL, { id, due: DUE });
    send('ZRANGE', MAIL.delayed, 0, -1);
    return {
      state: { added: AT_START, given: AT_START, hasSkipped: false },
      sentence: 'Four jobs share a due time. Their tie-breakers keep them in the order they were added.',
    };
  },
  actions: {
    alone: { params: [], run: alone },
    add: { params: [], run: add },
    fill: { params: [], run: fill },
    remove: { params: [oneOf(NAMES)], run: remove },
  },
  goals: [
    {
      name: 'hole',
      text: 'Add a job, remove an earlier one to leave a gap, and add another.',
      isReached: ({ state }) => state.hasSkipped,
      needsReset({ state, keys }) {
        const [first] = keys.sortedSet(MAIL.delayed);
        if (!first) return true;
        // A numbered job can't be removed, which only matters if the reader has yet to leave a gap before it.
        return !NAMES.includes(first.member) && !(state.hasAddedAndRemoved && slotOf(first.score) > 0);
      },
    },
    {
      name: 'tie',
      text: 'Fill it up, then add jobs until two share a score.',
      isReached: ({ keys }) => keys.sortedSet(MAIL.delayed).filter(({ score }) => score === BAND.max).length > 1,
    },
  ],
};
