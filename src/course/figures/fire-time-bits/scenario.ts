import { addDelayed, delayedScore, fireTime, MAIL, millisecondBand, SCORES_PER_MS } from '#engine/queue/index.ts';
import type { Send } from '#engine/redis/index.ts';
import { oneOf, whole, type Scenario, type ActionContext, type Result } from '#engine/replay/index.ts';
import { code } from '#lib/words.ts';
import { OPENS } from '../shared/data/jobs.ts';

export interface FireTimeState {
  /** When the job was added, in Unix ms. */
  readonly timestamp: number;
  /** In ms. */
  readonly delay: number;
  /** How many jobs were added to its millisecond before it. */
  readonly before: number;
  /** Whether the next millisecond already had a job. */
  readonly later: 'there' | 'none';
  /** Whether `invoice` is added after it when no job comes before it. */
  readonly isFollowed: boolean;
  /** The score as Redis stores it. */
  readonly score: number;
  /** The slot that it asked for, if rounding gave it another in the same millisecond. */
  readonly wantedSlot: number | undefined;
  /** The first millisecond in view. */
  readonly firstMs: number;
}

export type FireTimeActions = {
  first: readonly [];
  flip: readonly [bit: number];
  due: readonly [ms: number];
  timestamp: readonly [ms: number];
  delay: readonly [ms: number];
  before: readonly [count: number];
  later: readonly [FireTimeState['later']];
  edge: readonly [];
  next: readonly [];
  move: readonly [ms: number];
  postpone: readonly [];
  hasten: readonly [];
  overflow: readonly [];
};

export const VISIBLE_MS = 3;
export const MINE = 'report';
const OTHER = 'invoice';
const LATER = 'later';

/** In 2109, when scores start to step by 4. */
const MAX_TIMESTAMP = 2 ** 42;
/** Ten years. */
const MAX_DELAY = 10 * 365 * 86_400_000;
/** 2039-09-07T15:47:35.552Z: the first millisecond whose scores reach 2^53. */
const EDGE = 2 ** 41;
const START = { timestamp: OPENS, delay: 60_000, before: 3, later: 'none', isFollowed: false } as const;

const SLOT_BITS = 12;
/** The highest bit that a score can have here, and the latest time with such a score. */
const HIGHEST_BIT = 54;
export const MAX_DUE = 2 ** (HIGHEST_BIT + 1 - SLOT_BITS) - 1;

/** The job asks for the slot after `invoice`'s, so a tie past the edge means that it was rounded down. */
function roundedFrom(prepare: Send, due: number, score: number): number | undefined {
  const isTie = Number(prepare('ZSCORE', MAIL.delayed, OTHER)) === score;
  return isTie && due >= EDGE && fireTime(score) === due ? (score % SCORES_PER_MS) + 1 : undefined;
}

/** Rebuilds the set. */
function schedule(
  { prepare, send, budget }: ActionContext<unknown>,
  wanted: Omit<FireTimeState, 'score' | 'wantedSlot' | 'firstMs'>,
): Result<FireTimeState> {
  const due = wanted.timestamp + wanted.delay;
  prepare('DEL', MAIL.delayed);
  budget.spend(wanted.before);
  if (wanted.later === 'there') addDelayed(prepare, MAIL, { id: LATER, due: due + 1 });
  const highest = lastOf(due, wanted.before);
  if (highest !== undefined) prepare('ZADD', MAIL.delayed, highest, OTHER);
  addDelayed(send, MAIL, { id: MINE, due });
  const score = Number(prepare('ZSCORE', MAIL.delayed, MINE));
  const state = {
    ...wanted,
    score,
    wantedSlot: roundedFrom(prepare, due, score),
    firstMs: Math.max(due - 1, 0),
  };
  if (wanted.isFollowed && highest === undefined) addDelayed(prepare, MAIL, { id: OTHER, due });
  return {
    state,
    sentence: describeRounding(state) ?? `${code(MINE)} gets tie-breaker ${score % SCORES_PER_MS} in its millisecond.`,
  };
}

/** Changes the due time, keeping the delay unless the timestamp would go out of range. */
function dueAt(state: FireTimeState, due: number): FireTimeState {
  const timestamp = Math.min(Math.max(0, due - state.delay), MAX_TIMESTAMP);
  return { ...state, timestamp, delay: due - timestamp };
}

/** Gives the job a score that differs in one bit. */
function flip({ state, send }: ActionContext<FireTimeState>, bit: number): Result<FireTimeState> {
  send('ZADD', MAIL.delayed, String(BigInt(state.score) ^ (1n << BigInt(bit))), MINE);
  const score = Number(send('ZSCORE', MAIL.delayed, MINE));
  const due = fireTime(score);
  const before = score - millisecondBand(due).min;
  const wantedSlot = score === state.score ? before + 2 ** bit : undefined;
  return {
    state: { ...dueAt(state, due), before, score, wantedSlot, firstMs: scrollTo(state, due) },
    sentence: `Flipping bit ${bit} ${whatMoved(state.score, score)}.`,
  };
}

function whatMoved(from: number, to: number): string {
  if (to === from) return 'changes nothing, because a double this large cannot hold it';
  const moved = fireTime(to) - fireTime(from);
  if (moved === 0) return 'changes the tie-breaker but not the due time';
  return `moves the job ${Math.abs(moved)} ms ${moved < 0 ? 'earlier' : 'later'}`;
}

/** The nearest `firstMs` that keeps `ms` in view. */
function scrollTo({ firstMs }: FireTimeState, ms: number): number {
  return Math.min(Math.max(firstMs, ms - VISIBLE_MS + 1), ms);
}

/** Reschedules the job and leaves the others alone. */
function move({ state, send, prepare }: ActionContext<FireTimeState>, due: number): Result<FireTimeState> {
  send('ZREM', MAIL.delayed, MINE);
  addDelayed(send, MAIL, { id: MINE, due });
  const score = Number(prepare('ZSCORE', MAIL.delayed, MINE));
  const slot = score % SCORES_PER_MS;
  const moved = {
    ...dueAt(state, due),
    before: slot,
    score,
    wantedSlot: roundedFrom(prepare, due, score),
    firstMs: scrollTo(state, fireTime(score)),
  };
  return {
    state: moved,
    sentence:
      describeRounding(moved) ??
      `${code(MINE)} gets tie-breaker ${slot} in its new millisecond’s block of 4096 scores${describeOrder(prepare)}.`,
  };
}

/** Returns a clause that says which of the two jobs runs first, or nothing if `report` is alone. */
function describeOrder(prepare: Send): string {
  const [mine, other] = [MINE, OTHER].map((job) => prepare('ZRANK', MAIL.delayed, job));
  return other === null ? '' : `, and runs ${Number(mine) < Number(other) ? 'before' : 'after'} ${code(OTHER)}`;
}

/** The score of the last of `count` jobs added to an empty millisecond. */
function lastOf(due: number, count: number): number | undefined {
  let score: number | undefined;
  for (let added = 0; added < count; added += 1) score = delayedScore(due, score);
  return score;
}

function describeRounding({ timestamp, delay, score, wantedSlot }: FireTimeState): string | undefined {
  const due = timestamp + delay;
  if (fireTime(score) !== due) return `Rounding puts ${code(MINE)} in the wrong millisecond.`;
  if (wantedSlot === undefined) return undefined;
  return `In ${new Date(due).getUTCFullYear()}, odd scores no longer fit. ${code(MINE)} asks for tie-breaker ${wantedSlot} and is rounded onto ${code(OTHER)}.`;
}

/** How a delayed job’s score is built, and when a double can no longer hold it. */
export const fireTimeBits: Scenario<FireTimeState, FireTimeActions> = {
  id: 'fire-time-bits',
  watch: () => [MAIL.delayed],
  start: (context) => ({
    state: schedule(context, START).state,
    sentence: 'Each millisecond has 4096 scores, so jobs with the same due time still get a score each.',
  }),
  actions: {
    first: {
      params: [],
      run: (context) => ({
        state: schedule(context, { ...START, before: 0, isFollowed: true }).state,
        sentence: `${code(MINE)} has the first score in its millisecond’s block, and ${code(OTHER)} has the second.`,
      }),
    },
    move: { params: [whole(0, MAX_DUE)], continuous: true, run: move },
    postpone: { params: [], run: (context) => move(context, Math.min(fireTime(context.state.score) + 1, MAX_DUE)) },
    hasten: { params: [], run: (context) => move(context, Math.max(fireTime(context.state.score) - 1, 0)) },
    overflow: { params: [], run: (context) => schedule(context, { ...START, timestamp: Date.UTC(2040, 0) }) },
    flip: { params: [whole(0, HIGHEST_BIT)], run: flip },
    due: {
      params: [whole(0, MAX_DUE)],
      continuous: true,
      run: (context, due) => schedule(context, dueAt(context.state, due)),
    },
    timestamp: {
      params: [whole(0, MAX_TIMESTAMP)],
      continuous: true,
      run: (context, timestamp) => schedule(context, { ...context.state, timestamp }),
    },
    delay: {
      params: [whole(0, MAX_DELAY)],
      continuous: true,
      run: (context, delay) => schedule(context, { ...context.state, delay }),
    },
    before: {
      params: [whole(0, SCORES_PER_MS - 1)],
      continuous: true,
      run: (context, before) => schedule(context, { ...context.state, before }),
    },
    later: {
      params: [oneOf({ there: 'Yes', none: 'No' })],
      run: (context, later) => schedule(context, { ...context.state, later }),
    },
    // The last millisecond with room for a tie-breaker.
    edge: { params: [], run: (context) => schedule(context, dueAt(context.state, EDGE - 1)) },
    next: {
      params: [],
      run: (context) =>
        schedule(context, { ...context.state, timestamp: Math.min(context.state.timestamp + 1, MAX_TIMESTAMP) }),
    },
  },
  goals: [
    {
      name: 'last-slot',
      text: 'Use Options to get tie-breaker 4095.',
      isReached: ({ state }) => state.score % SCORES_PER_MS === SCORES_PER_MS - 1,
    },
  ],
};
