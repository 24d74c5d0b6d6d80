import { formatTime, HOUR, MINUTE } from '#lib/time.ts';
import {
  completeJob,
  fireTime,
  jobKey,
  MAIL,
  scheduleNext,
  sweep,
  takeJob,
  upsertScheduler,
} from '#engine/queue/index.ts';
import { scoredMembers, type ScoredMember, type Send } from '#engine/redis/index.ts';
import type { ActionContext, Result, Scenario } from '#engine/replay/index.ts';
import { range } from 'd3-array';
import { hiding } from '../shared/scenarios/hiding.ts';
import { FIRST, LAST } from '../shared/data/hours.ts';

export const REPORT = { id: 'report', tier: 0, every: HOUR, startDate: FIRST };
/** How long a report takes, in ms. */
export const LENGTH = 20_000;

export interface NextRunState {
  /** In Unix ms. */
  readonly now: number;
  /** How many hours passed without a job. */
  readonly missed: number;
  /** The slots whose jobs were deleted, in Unix ms. */
  readonly deleted: readonly number[];
  /** The slots whose jobs were created by the previous run, in Unix ms. */
  readonly chained: readonly number[];
  /** The slot of the job that each redeploy created, in Unix ms. */
  readonly upserted: readonly number[];
}

export type NextRunActions = {
  take: readonly [];
  remove: readonly [];
  declare: readonly [];
  again: readonly [];
};

/** A state with its place on the time axis, which is in Unix seconds. */
const at = (state: NextRunState): Omit<Result<NextRunState>, 'sentence'> => ({ state, time: state.now / 1000 });

/** Hides bookkeeping commands from the log. */
function shown(context: ActionContext<unknown>): Send {
  return hiding(context, 'HGET', 'HSET', 'HMGET', 'EXISTS', 'ZSCORE', 'ZREVRANGEBYSCORE', 'ZPOPMIN', 'DEL');
}

function nextJob({ prepare }: ActionContext<unknown>): ScoredMember | undefined {
  return scoredMembers(prepare('ZRANGE', MAIL.delayed, 0, 0, 'WITHSCORES'))[0];
}

/** When the worker next polls, in Unix ms: at the due time, or at five past if there is no job. Undefined at the end. */
export function nextPoll(now: number, job: ScoredMember | undefined): number | undefined {
  if (job) return fireTime(job.score) < LAST ? fireTime(job.score) : undefined;
  const next = Math.floor(now / HOUR) * HOUR + HOUR + 5 * MINUTE;
  return next < LAST + HOUR / 2 ? next : undefined;
}

function take(context: ActionContext<NextRunState>): Result<NextRunState> {
  const { state, prepare, moment } = context;
  const now = nextPoll(state.now, nextJob(context));
  if (now === undefined) return { ...at(state), sentence: 'The timeline ends here. Reset to start again.' };
  for (const running of prepare('LRANGE', MAIL.active, 0, -1) as string[]) {
    completeJob(prepare, MAIL, running, state.now + LENGTH);
  }
  const time = formatTime(now, 'minute');
  moment({ state: { ...state, now }, time: state.now / 1000, sentence: `The clock moves on to ${time}.`, ms: 700 });
  const send = shown(context);
  sweep(send, MAIL, now);
  const taken = takeJob(send, MAIL);
  if (!taken) {
    return {
      ...at({ ...state, now, missed: state.missed + 1 }),
      sentence: `At ${time} there is no job to run, so nothing creates the next one.`,
    };
  }
  moment({
    ...at({ ...state, now }),
    sentence: `The worker takes the ${time} job.`,
    ms: 1100,
    lock: 'The worker creates the next job before anything else happens.',
  });
  const next = scheduleNext(send, MAIL, { id: taken.id, tier: 0 }, now)!;
  return {
    ...at({ ...state, now, chained: [...state.chained, next.slot] }),
    sentence: `Before it starts work on the ${time} job, the worker creates the ${formatTime(next.slot, 'minute')} job.`,
  };
}

function remove(context: ActionContext<NextRunState>): Result<NextRunState> {
  const { state, send } = context;
  const job = nextJob(context);
  if (!job) return { ...at(state), sentence: 'There is no job to delete.' };
  send('ZREM', MAIL.delayed, job.member);
  return {
    ...at({ ...state, deleted: [...state.deleted, fireTime(job.score)] }),
    sentence: `The ${formatTime(fireTime(job.score), 'minute')} job is gone, but the schedule still lists it as the next run.`,
  };
}

function declare(context: ActionContext<NextRunState>): Result<NextRunState> {
  const { state } = context;
  const { slot, replaced } = upsertScheduler(shown(context), MAIL, REPORT, state.now)!;
  return {
    ...at({ ...state, upserted: [...state.upserted, slot] }),
    sentence:
      replaced === undefined
        ? `The app upserts its schedule, which starts a new chain at ${formatTime(slot, 'minute')}.`
        : `The app upserts its schedule, which replaces the ${formatTime(slot, 'minute')} job.`,
  };
}

function start({ prepare, send }: Pick<ActionContext<unknown>, 'prepare' | 'send'>): Result<NextRunState> {
  const now = FIRST - 15 * MINUTE;
  upsertScheduler(prepare, MAIL, REPORT, now);
  send('ZRANGE', MAIL.repeat, 0, -1, 'WITHSCORES');
  send('ZRANGE', MAIL.delayed, 0, -1, 'WITHSCORES');
  return {
    ...at({ now, missed: 0, deleted: [], chained: [], upserted: [] }),
    sentence: '`report` runs every hour, but only its 21:00 job exists.',
  };
}

/** A schedule in which each run creates the next. */
export const nextRun: Scenario<NextRunState, NextRunActions> = {
  id: 'next-run',
  watch: () => [MAIL.repeat, MAIL.delayed, MAIL.active, MAIL.completed],
  now: ({ now }) => now,
  start,
  interrupt: ({ state }, seconds) => ({ ...state, now: Math.min(seconds * 1000, state.now) }),
  actions: {
    take: { params: [], run: take },
    remove: { params: [], run: remove },
    declare: { params: [], run: declare },
    again: {
      params: [],
      run(context) {
        const jobs = range(FIRST, LAST + 2 * HOUR, HOUR).map((slot) => jobKey(MAIL, `repeat:${REPORT.id}:${slot}`));
        const sets = [MAIL.repeat, MAIL.delayed, MAIL.active, MAIL.completed];
        context.prepare('DEL', ...sets, `${MAIL.repeat}:${REPORT.id}`, ...jobs);
        return start(context);
      },
    },
  },
  goals: [
    {
      name: 'stopped',
      text: 'Tap the waiting job to delete it, then press “Next run”.',
      isReached: ({ state }) => state.missed > 0,
    },
    {
      name: 'revived',
      text: 'Redeploy to start the stopped schedule again.',
      isReached: ({ state, keys }) => state.missed > 0 && keys.sortedSet(MAIL.delayed).length > 0,
    },
  ],
};
