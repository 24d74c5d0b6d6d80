import {
  addDelayed,
  countDue,
  delayedScore,
  dueBound,
  enqueue,
  MAIL,
  MAX_PROMOTED,
  millisecondBand,
  readDelayed,
} from '#engine/queue/index.ts';
import type { Send } from '#engine/redis/index.ts';
import { oneOf, whole, type ActionContext, type Result, type Scenario } from '#engine/replay/index.ts';
import { code, count, list } from '#lib/words.ts';
import { OPENS } from '../shared/data/jobs.ts';
import { IN_SCRIPT } from '../shared/scenarios/locks.ts';

/** Seven jobs around the current millisecond, or a ten-minute backlog. */
export type Size = 'few' | 'many';

/** The highest score a sweep takes: the last one of the current millisecond, or, by mistake, its first. */
export type Bound = 'last' | 'first';

export interface SweepState {
  readonly size: Size;
  /** The worker’s clock, in Unix ms. */
  readonly now: number;
  readonly bound: Bound;
  readonly limit: number;
  /** The running total of moved jobs after each sweep. */
  readonly sweptTotals: readonly number[];
  /** The jobs that the next sweep would move. */
  readonly batch: readonly string[];
  /** Jobs that are due but score above the bound. */
  readonly missed: readonly string[];
  /** Set during a sweep, with the jobs that it has removed but not yet pushed. */
  readonly held?: readonly string[];
}

export type SweepActions = {
  sweep: readonly [];
  limit: readonly [limit: number];
  now: readonly [ms: number];
  bound: readonly [Bound];
  backlog: readonly [Size];
};

/** 2024-01-30 21:10:00 UTC. */
export const NOW = OPENS + 600_000;

/** In the order in which they were added. Three are due in one millisecond, the last one in the next. */
export const FEW = [
  { id: 'mail', due: NOW - 5 },
  { id: 'report', due: NOW - 5 },
  { id: 'bill', due: NOW - 3 },
  { id: 'digest', due: NOW },
  { id: 'survey', due: NOW },
  { id: 'refund', due: NOW },
  { id: 'audit', due: NOW + 1 },
];

/** Spreads 2500 jobs over ten minutes. */
const MS_BETWEEN = 240;
const MANY = Array.from({ length: 2_500 }, (_, index) => ({ id: `j${index + 1}`, due: OPENS + MS_BETWEEN * index }));

/** The limit that each backlog starts with. */
const FIRST_LIMIT: Readonly<Record<Size, number>> = { few: 3, many: MAX_PROMOTED };

/** How far the reader may set the clock, in Unix ms. */
const LAST_MS = NOW + 3;

/** A large batch is shown in this many parts. */
const MAX_PUSH_MOMENTS = 7;
/** How long a sweep's pushes take to play, at most, in ms. */
const PUSH_MS = { each: 900, total: 3_600 };

/** The score up to which a sweep reads. @param now in Unix ms */
export function boundScore(bound: Bound, now: number): number {
  return bound === 'last' ? dueBound(now) : millisecondBand(now).min;
}

/** Builds a backlog, with no sweep yet. */
function fill(context: ActionContext<unknown>, size: Size, bound: Bound): Result<SweepState> {
  const { prepare } = context;
  prepare('DEL', MAIL.delayed, MAIL.wait);
  if (size === 'few') for (const job of FEW) addDelayed(prepare, MAIL, job);
  else prepare('ZADD', MAIL.delayed, ...MANY.flatMap(({ id, due }) => [delayedScore(due, undefined), id]));
  return look(context, { size, now: NOW, bound, limit: FIRST_LIMIT[size], sweptTotals: [] });
}

type Reach = Pick<SweepState, 'now' | 'bound' | 'limit'>;

/** The jobs that one sweep takes. */
function range(run: Send, { now, bound, limit }: Reach): string[] {
  return readDelayed(run, MAIL, boundScore(bound, now), limit);
}

/** Previews the next sweep. */
function look({ send }: ActionContext<unknown>, wanted: Omit<SweepState, 'batch' | 'missed'>): Result<SweepState> {
  const batch = range(send, wanted);
  const unread = [`(${boundScore('first', wanted.now)}`, boundScore('last', wanted.now)];
  const missed = wanted.bound === 'last' ? [] : (send('ZRANGEBYSCORE', MAIL.delayed, ...unread) as string[]);
  const named = `With LIMIT ${wanted.limit}, the next sweep will move ${count(batch.length, 'job')}.`;
  const late = missed.length === 0 ? '' : ` Its bound misses ${list(missed.map(code))}.`;
  return { state: { ...wanted, batch, missed }, sentence: named + late };
}

/** Sweeps with the reader’s bound and limit. These jobs have no priority or hash. */
function sweep({ send, prepare, moment, state }: ActionContext<SweepState>): Result<SweepState> {
  const number = state.sweptTotals.length + 1;
  const jobs = range(send, state);
  const start = state.sweptTotals.at(-1) ?? 0;
  if (jobs.length > 0) {
    moment({
      state: { ...state, held: [] },
      sentence: `The sweep reads ${count(jobs.length, 'due job')}, starting with the earliest.`,
      ms: 900,
      lock: IN_SCRIPT,
    });
    send('ZREM', MAIL.delayed, ...jobs);
    moment({
      state: { ...state, held: jobs },
      sentence: 'It removes the whole batch. Redis serves no other client until the sweep ends.',
      ms: 1_600,
      lock: IN_SCRIPT,
    });
    const stride = Math.ceil(jobs.length / MAX_PUSH_MOMENTS);
    for (const [index, id] of jobs.entries()) {
      enqueue(send, MAIL, { id, tier: 0 });
      const pushed = index + 1;
      if (pushed % stride > 0 || pushed === jobs.length) continue;
      moment({
        state: { ...state, held: jobs.slice(pushed) },
        sentence: 'It pushes each job onto the wait list, while other clients keep waiting.',
        ms: Math.min(PUSH_MS.each, (PUSH_MS.total * stride) / jobs.length),
        lock: IN_SCRIPT,
      });
    }
  }
  const left = countDue(prepare, MAIL, state.now);
  return {
    state: {
      ...state,
      sweptTotals: [...state.sweptTotals, start + jobs.length],
      batch: range(prepare, state),
    },
    sentence:
      jobs.length > 0
        ? `Sweep ${number} moved ${count(jobs.length, 'job')} and left ${count(left, 'due job')} behind. Other clients go next.`
        : `Sweep ${number} found nothing${left > 0 ? `, because its bound misses ${count(left, 'due job')}` : ' to move'}.`,
  };
}

/** Whether sweeping is over. With the mistaken bound, it takes an empty sweep to show which jobs are missed. */
export function hasEnded({ batch, bound, sweptTotals }: SweepState): boolean {
  const wasEmpty = sweptTotals.at(-1) === (sweptTotals.at(-2) ?? 0);
  return batch.length === 0 && (bound === 'first' ? wasEmpty : sweptTotals.length > 0);
}

/** A backlog of due jobs, drained by sweep after sweep. */
export const promotionSweep: Scenario<SweepState, SweepActions> = {
  id: 'promotion-sweep',
  watch: () => [MAIL.delayed, MAIL.wait],
  now: ({ now }) => now,
  start(context) {
    const { state } = fill(context, 'few', 'last');
    return {
      state,
      sentence: `${count(countDue(context.prepare, MAIL, NOW), 'job')} are due. LIMIT caps each sweep, because sweeps block Redis.`,
    };
  },
  actions: {
    sweep: { params: [], run: sweep },
    limit: {
      params: [whole(1, MAX_PROMOTED)],
      continuous: true,
      run: (context, limit) => look(context, { ...context.state, limit }),
    },
    now: {
      params: [whole(OPENS, LAST_MS)],
      continuous: true,
      run: (context, now) => look(context, { ...context.state, now }),
    },
    bound: {
      params: [oneOf({ last: '(now + 1) × 4096 − 1', first: 'now × 4096' })],
      run: (context, bound) => look(context, { ...context.state, bound }),
    },
    backlog: {
      params: [oneOf({ few: 'seven jobs', many: '2500 jobs' })],
      run: (context, size) => fill(context, size, context.state.bound),
    },
  },
  goals: [
    {
      name: 'drained',
      text: 'Turn on “2500 jobs”, and drain them in three sweeps.',
      needsReset: ({ state }) => state.size === 'many' && state.sweptTotals.length >= 3,
      isReached: ({ state, keys }) =>
        state.size === 'many' && state.sweptTotals.length === 3 && keys.sortedSet(MAIL.delayed).length === 0,
    },
    {
      name: 'missed',
      text: 'Choose “now × 4096” in Options, and sweep until no job moves.',
      needsReset: ({ state: { now }, keys }) =>
        !keys
          .sortedSet(MAIL.delayed)
          .some(({ score }) => score > boundScore('first', now) && score <= boundScore('last', now)),
      isReached: ({ state, keys }) =>
        hasEnded(state) && keys.sortedSet(MAIL.delayed).some(({ member }) => state.missed.includes(member)),
    },
  ],
};
