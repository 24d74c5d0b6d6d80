import { HOUR, MINUTE } from '#lib/time.ts';
import { completeJob, countDue, MAIL, scheduleNext, sweep, takeJob, upsertScheduler } from '#engine/queue/index.ts';
import { scoredMembers, type Send } from '#engine/redis/index.ts';
import { oneOf, whole, type ActionContext, type Result, type Scenario } from '#engine/replay/index.ts';
import { count } from '#lib/words.ts';
import { hiding } from '../shared/scenarios/hiding.ts';
import { FIRST, hourAndMinute, LAST, nextAtMinute, slotOf } from '../shared/data/hours.ts';
import { plainAdds } from './plain-adds.ts';

/** The schedules the app can declare: an interval in ms, or the minute of an hourly cron pattern. */
export const CODES = {
  hour: { every: HOUR },
  longer: { every: 1.5 * HOUR },
  full: { minute: 0 },
  past: { minute: 30 },
} as const satisfies Record<string, { readonly every: number } | { readonly minute: number }>;
export type CodeName = keyof typeof CODES;

/** The creation of one job, by a server's upsert or by the worker. Times are in Unix ms. */
export interface Creation {
  readonly time: number;
  /** The server's number, from 1. Undefined for the worker. */
  readonly server?: number | undefined;
  /** The slot of the job it created. */
  readonly slot: number;
  /** The slot of the job it deleted, if any. */
  readonly replaced?: number | undefined;
}

/** Whether a boot replaced a due job with a future one. */
export function hasLostRun({ time, slot, replaced }: Creation): boolean {
  return replaced !== undefined && replaced <= time && slot > time;
}

export interface UpsertState {
  /** In Unix ms. */
  readonly now: number;
  readonly code: CodeName;
  /** The schedule declared by the most recent boot. */
  readonly declared: CodeName;
  readonly isPaused: boolean;
  /** Oldest first. */
  readonly history: readonly Creation[];
  /** The due times of the jobs that the opening boots would leave if each called `add`. */
  readonly added: readonly number[];
  /** Whether the reader has gone beyond booting the first servers. */
  readonly isExploring: boolean;
}

/** How many servers the opening comparison boots. */
export const FLEET = 5;

/** The figure opens by comparing upserts with plain adds, and only then introduces the clock and the worker. */
export function isComparing({ isExploring, history }: UpsertState): boolean {
  return !isExploring && history.length <= FLEET;
}

export type UpsertActions = {
  clock: readonly [minutes: number];
  boot: readonly [];
  fleet: readonly [];
  deploy: readonly [];
  ask: readonly [];
  code: readonly [CodeName];
  pause: readonly ['paused' | 'running'];
};

/** The start of the clock's range, in Unix ms. */
export const EARLIEST = FIRST - HOUR / 2;
const LATEST = LAST + HOUR / 2;
const MINUTES = (LATEST - EARLIEST) / MINUTE;
const DEPLOY = { servers: 4, gap: 6 * MINUTE };
const FLEET_GAP = 2 * MINUTE;

/** Hides bookkeeping commands from the log. */
function shown(context: ActionContext<unknown>): Send {
  return hiding(context, 'HGET', 'HSET', 'HMGET', 'EXISTS', 'HEXISTS', 'ZREVRANGEBYSCORE', 'ZPOPMIN', 'DEL');
}

function declare(send: Send, name: CodeName, now: number): ReturnType<typeof upsertScheduler> {
  const code = CODES[name];
  const timing = 'every' in code ? code : { slot: nextAtMinute(code.minute, now) };
  return upsertScheduler(send, MAIL, { id: 'digest', tier: 0, ...timing }, now);
}

function boot(context: ActionContext<UpsertState>): Result<UpsertState> {
  const { state } = context;
  const run = declare(shown(context), state.code, state.now);
  if (!run) return { state, sentence: 'The upsert is rejected because that slot already has a job.' };
  const server = (state.history.findLast((entry) => entry.server)?.server ?? 0) + 1;
  const booted = { time: state.now, server, slot: run.slot, replaced: run.replaced };
  const history = [...state.history, booted];
  const added = isComparing({ ...state, history })
    ? plainAdds(
        context.prepare,
        history.map(({ slot }) => slot),
      )
    : state.added;
  return {
    state: { ...state, declared: state.code, history, added },
    sentence: describeBoot(booted, state.isPaused),
  };
}

function describeBoot(booted: Creation, isPaused: boolean): string {
  const next = hourAndMinute(booted.slot);
  if (booted.replaced === undefined) {
    return isPaused
      ? `In a paused queue, the upsert misses the waiting job and adds another for ${next}.`
      : `The upsert finds no job to replace and creates one for ${next}.`;
  }
  const old = hourAndMinute(booted.replaced);
  if (hasLostRun(booted))
    return `The ${hourAndMinute(booted.time)} boot replaced the overdue ${old} job with one for ${next}, so a run is lost.`;
  return old === next
    ? `The upsert replaces the ${old} job instead of adding a duplicate.`
    : `The upsert replaces the ${old} job with one for ${next}.`;
}

/** Boots servers `gap` ms apart, with a moment for each boot and for a job that becomes due in between. */
function bootInTurn(context: ActionContext<UpsertState>, servers: number, gap: number): Result<UpsertState> {
  const { send, moment } = context;
  const [head] = scoredMembers(send('ZRANGE', MAIL.delayed, 0, 0, 'WITHSCORES'));
  let due = head && slotOf(head.member);
  let result: Result<UpsertState> = { state: context.state, sentence: 'A deploy begins.' };
  for (let booted = 0; booted < servers; booted += 1) {
    const { state, sentence } = result;
    const isLoss = booted > 0 && hasLostRun(state.history.at(-1)!);
    moment({ state, sentence, time: state.now, ms: booted === 0 ? 800 : isLoss ? 2400 : 1300 });
    const now = Math.min(state.now + gap, LATEST);
    if (due !== undefined && state.now < due && due < now) {
      countDue(send, MAIL, due);
      const reason = state.isPaused ? 'the queue is paused' : 'the worker is busy';
      moment({
        state: { ...state, now: due },
        sentence: `The ${hourAndMinute(due)} job is due, but ${reason}.`,
        time: due,
        ms: 1500,
      });
    }
    result = boot({ ...context, state: { ...state, now } });
    due = result.state.history.at(-1)!.slot;
  }
  return { ...result, time: result.state.now };
}

/** Boots the rest of the first servers, before the job is due. */
function fleet(context: ActionContext<UpsertState>): Result<UpsertState> {
  const result = bootInTurn(context, Math.max(FLEET - context.state.history.length, 1), FLEET_GAP);
  if (!isComparing(result.state)) return result;
  const pending = Number(context.prepare('ZCARD', MAIL.delayed));
  return {
    ...result,
    sentence: `Each upsert replaced the previous job, so ${FLEET} servers leave only ${count(pending, 'job')}.`,
  };
}

function deploy(context: ActionContext<UpsertState>): Result<UpsertState> {
  const state = { ...context.state, isExploring: true };
  const result = bootInTurn({ ...context, state }, DEPLOY.servers, DEPLOY.gap);
  const culprit = result.state.history.slice(state.history.length).find(hasLostRun);
  return culprit ? { ...result, sentence: describeBoot(culprit, state.isPaused) } : result;
}

/** The worker finishes its job and fetches another. */
function ask(context: ActionContext<UpsertState>): Result<UpsertState> {
  const { prepare } = context;
  const state = { ...context.state, isExploring: true };
  const { now, declared, isPaused } = state;
  for (const running of prepare('LRANGE', MAIL.active, 0, -1) as string[]) completeJob(prepare, MAIL, running, now);
  const send = shown(context);
  const due = sweep(send, MAIL, now);
  if (isPaused) {
    const moved = due.length === 0 ? 'nothing is due' : `${count(due.length, 'due job')} moved to the wait list`;
    return { state, sentence: `The queue is paused: ${moved}, and the worker gets no job.` };
  }
  const taken = takeJob(send, MAIL);
  if (!taken) return { state, sentence: 'The worker finds nothing due.' };
  const code = CODES[declared];
  const slot = 'minute' in code ? nextAtMinute(code.minute, Math.max(now, slotOf(taken.id))) : undefined;
  const next = scheduleNext(send, MAIL, { id: taken.id, tier: 0 }, now, slot);
  const then = next
    ? `and schedules the next for ${hourAndMinute(next.slot)}`
    : 'but schedules nothing, because a newer job exists';
  return {
    state: next ? { ...state, history: [...state.history, { time: now, slot: next.slot }] } : state,
    sentence: `The worker takes the ${hourAndMinute(slotOf(taken.id))} job ${then}.`,
  };
}

/** Servers that each upsert the same schedule when they boot. */
export const upsert: Scenario<UpsertState, UpsertActions> = {
  id: 'upsert',
  watch: () => [MAIL.repeat, MAIL.delayed, MAIL.wait, MAIL.active, MAIL.completed],
  now: ({ now }) => now,
  start({ prepare, send }) {
    const now = FIRST - 15 * MINUTE;
    const { slot } = declare(prepare, 'full', now)!;
    send('ZRANGE', MAIL.repeat, 0, -1, 'WITHSCORES');
    send('ZRANGE', MAIL.delayed, 0, -1, 'WITHSCORES');
    return {
      state: {
        now,
        code: 'full',
        declared: 'full',
        isPaused: false,
        history: [{ time: now, server: 1, slot }],
        added: plainAdds(prepare, [slot]),
        isExploring: false,
      },
      sentence: 'Each server upserts the hourly `digest` when it boots.',
    };
  },
  interrupt: ({ state }, time) => ({ ...state, now: Math.min(time - (time % MINUTE), LATEST) }),
  actions: {
    clock: {
      params: [whole(0, MINUTES)],
      continuous: true,
      run({ state, send }, minutes) {
        const now = EARLIEST + minutes * MINUTE;
        const due = countDue(send, MAIL, now);
        return {
          state: { ...state, now, isExploring: true },
          sentence: `At ${hourAndMinute(now)}, ${count(due, 'delayed job')} ${due === 1 ? 'is' : 'are'} due.`,
        };
      },
    },
    boot: { params: [], run: boot },
    fleet: { params: [], run: fleet },
    deploy: { params: [], run: deploy },
    ask: { params: [], run: ask },
    code: {
      params: [oneOf({ full: '0 * * * *', past: '30 * * * *', hour: 'every 60 min', longer: 'every 90 min' })],
      run({ state, send }, code) {
        send('ZRANGE', MAIL.repeat, 0, -1, 'WITHSCORES');
        return {
          state: { ...state, code, isExploring: true },
          sentence: 'The new schedule takes effect at the next boot.',
        };
      },
    },
    pause: {
      params: [oneOf(['paused', 'running'])],
      run({ state, send }, wanted) {
        const isPaused = wanted === 'paused';
        if (isPaused) send('HSET', MAIL.meta, 'paused', 1);
        else send('HDEL', MAIL.meta, 'paused');
        return {
          state: { ...state, isPaused, isExploring: true },
          sentence: isPaused ? 'The queue is paused, so the worker gets no jobs.' : 'The queue has resumed.',
        };
      },
    },
  },
  goals: [
    {
      name: 'lost',
      text: 'Lose a run that is at least 30 minutes overdue.',
      isReached: ({ state }) =>
        state.history.some((booted) => hasLostRun(booted) && booted.time - booted.replaced! >= 30 * MINUTE),
    },
    {
      name: 'survives',
      text: 'Make an overdue job survive a boot.',
      isReached: ({ state }) => state.history.some(({ time, slot, replaced }) => slot === replaced && slot < time),
    },
    {
      name: 'duplicate',
      text: 'Pause the queue and end up with two pending jobs.',
      isReached: ({ keys }) => keys.sortedSet(MAIL.delayed).length + keys.list(MAIL.wait).length > 1,
    },
  ],
};
