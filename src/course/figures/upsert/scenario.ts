import { formatTime, HOUR, MINUTE } from '#lib/time.ts';
import { completeJob, countDue, MAIL, scheduleNext, sweep, takeJob } from '#engine/queue/index.ts';
import { scoredMembers } from '#engine/redis/index.ts';
import { oneOf, whole, type ActionContext, type Result, type Scenario } from '#engine/replay/index.ts';
import { count } from '#lib/words.ts';
import {
  CODES,
  declare,
  FIRST_BOOT,
  hasLostRun,
  shown,
  type CodeName,
  type Creation,
} from '../shared/scenarios/declare-digest.ts';
import { FIRST, LAST, nextAtMinute, slotOf } from '../shared/data/hours.ts';

export interface UpsertState {
  /** In Unix ms. */
  readonly now: number;
  readonly code: CodeName;
  /** The schedule declared by the most recent boot. */
  readonly declared: CodeName;
  readonly isPaused: boolean;
  /** Whether the worker has no job. Once time passes, it is busy with another, unless the queue is paused. */
  readonly isIdle?: boolean | undefined;
  /** Oldest first. */
  readonly history: readonly Creation[];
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
const FLEET = { servers: 5, gap: 2 * MINUTE };

function boot(context: ActionContext<UpsertState>): Result<UpsertState> {
  const { state } = context;
  const run = declare(shown(context), state.code, state.now);
  if (!run) return { state, sentence: 'The upsert is rejected because that slot already has a job.' };
  const server = (state.history.findLast((entry) => entry.server)?.server ?? 0) + 1;
  const booted = { time: state.now, server, slot: run.slot, replaced: run.replaced };
  return {
    state: {
      ...state,
      declared: state.code,
      isIdle: state.isIdle && (state.isPaused || run.slot > state.now),
      history: [...state.history, booted],
    },
    sentence: describeBoot(booted, state.isPaused),
  };
}

function describeBoot(booted: Creation, isPaused: boolean): string {
  const next = formatTime(booted.slot, 'minute');
  if (booted.replaced === undefined) {
    return isPaused
      ? `In a paused queue, the upsert misses the waiting job and adds another for ${next}.`
      : `The upsert finds no job to replace and creates one for ${next}.`;
  }
  const old = formatTime(booted.replaced, 'minute');
  if (hasLostRun(booted))
    return `The ${formatTime(booted.time, 'minute')} boot replaced the overdue ${old} job with one for ${next}, so a run is lost.`;
  if (old === next && booted.slot < booted.time)
    return `The replacement keeps the overdue time of ${old}, so the run survives.`;
  return old === next
    ? `The upsert replaces the ${old} job instead of adding a duplicate.`
    : `The upsert replaces the ${old} job with one for ${next}.`;
}

const whyWaiting = ({ isPaused }: UpsertState): string => (isPaused ? 'the queue is paused' : 'the worker is busy');

/** Whether jobs reach the wait list as they come due. An idle worker keeps sweeping, even in a paused queue. */
const isSweeping = ({ isPaused, isIdle = false }: UpsertState): boolean => isPaused && isIdle;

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
    if (isSweeping(state)) sweep(shown(context), MAIL, now);
    if (due !== undefined && state.now < due && due < now) {
      countDue(send, MAIL, due);
      moment({
        state: { ...state, now: due },
        sentence: `The ${formatTime(due, 'minute')} job is due, but ${whyWaiting(state)}.`,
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
  return bootInTurn(context, Math.max(FLEET.servers - context.state.history.length, 1), FLEET.gap);
}

function deploy(context: ActionContext<UpsertState>): Result<UpsertState> {
  const { state } = context;
  const result = bootInTurn(context, DEPLOY.servers, DEPLOY.gap);
  const culprit = result.state.history.slice(state.history.length).find(hasLostRun);
  return culprit ? { ...result, sentence: describeBoot(culprit, state.isPaused) } : result;
}

/** Sets the clock to `minutes` after {@link EARLIEST}. */
function moveClock(context: ActionContext<UpsertState>, minutes: number): Result<UpsertState> {
  const { state, send } = context;
  const now = EARLIEST + minutes * MINUTE;
  const due = isSweeping(state) ? sweep(shown(context), MAIL, now).length : countDue(send, MAIL, now);
  const time = formatTime(now, 'minute');
  const outcome = isSweeping(state)
    ? `By ${time}, the idle worker has moved \`digest\` to the wait list, although the queue is paused.`
    : `At ${time}, \`digest\` is due, but ${whyWaiting(state)}.`;
  return {
    state: { ...state, now, isIdle: state.isPaused ? state.isIdle : undefined },
    sentence: due === 0 ? `At ${time}, no delayed job is due.` : outcome,
  };
}

/** The worker finishes its job and fetches another. */
function ask(context: ActionContext<UpsertState>): Result<UpsertState> {
  const { prepare, state } = context;
  const { now, declared, isPaused } = state;
  for (const running of prepare('LRANGE', MAIL.active, 0, -1) as string[]) completeJob(prepare, MAIL, running, now);
  const send = shown(context);
  const due = sweep(send, MAIL, now);
  if (isPaused) {
    const moved = due.length === 0 ? 'nothing is due' : `${count(due.length, 'due job')} moved to the wait list`;
    return {
      state: { ...state, isIdle: true },
      sentence: `The queue is paused: ${moved}, and the worker gets no job.`,
    };
  }
  const taken = takeJob(send, MAIL);
  if (!taken)
    return { state: { ...state, isIdle: true }, sentence: 'The worker finishes its job and finds nothing due.' };
  const code = CODES[declared];
  const slot = 'minute' in code ? nextAtMinute(code.minute, Math.max(now, slotOf(taken.id))) : undefined;
  const next = scheduleNext(send, MAIL, { id: taken.id, tier: 0 }, now, slot);
  const then = next
    ? `and schedules the next for ${formatTime(next.slot, 'minute')}`
    : 'but schedules nothing, because a newer job exists';
  return {
    state: next ? { ...state, history: [...state.history, { time: now, slot: next.slot }] } : state,
    sentence: `The worker takes the ${formatTime(slotOf(taken.id), 'minute')} job ${then}.`,
  };
}

/** Servers that each upsert the same schedule when they boot. */
export const upsert: Scenario<UpsertState, UpsertActions> = {
  id: 'upsert',
  watch: () => [MAIL.repeat, MAIL.delayed, MAIL.wait, MAIL.active, MAIL.completed],
  now: ({ now }) => now,
  start({ prepare, send }) {
    const now = FIRST_BOOT;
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
      },
      sentence: 'Each server upserts the hourly `digest` when it boots.',
    };
  },
  interrupt: ({ state }, time) => ({ ...state, now: Math.min(time - (time % MINUTE), LATEST) }),
  actions: {
    clock: { params: [whole(0, MINUTES)], continuous: true, run: moveClock },
    boot: { params: [], run: boot },
    ask: { params: [], run: ask },
    // These two have no button, but links replay them.
    fleet: { params: [], run: fleet },
    deploy: { params: [], run: deploy },
    code: {
      params: [oneOf({ full: '0 * * * *', past: '30 * * * *', hour: 'every 60 min', longer: 'every 90 min' })],
      run({ state, send }, code) {
        send('ZRANGE', MAIL.repeat, 0, -1, 'WITHSCORES');
        return {
          state: { ...state, code },
          sentence: 'The new schedule takes effect at the next boot.',
        };
      },
    },
    pause: {
      params: [oneOf(['paused', 'running'])],
      run({ state, prepare, send }, wanted) {
        const isPaused = wanted === 'paused';
        if (isPaused) send('HSET', MAIL.meta, 'paused', 1);
        else send('HDEL', MAIL.meta, 'paused');
        const hasWork = !isPaused && (countDue(prepare, MAIL, state.now) > 0 || prepare('LLEN', MAIL.wait) !== 0);
        const resumed = `The queue has resumed${state.isIdle && hasWork ? ', and the worker takes another job' : ''}.`;
        return {
          state: { ...state, isPaused, isIdle: hasWork ? undefined : state.isIdle },
          sentence: isPaused ? 'The queue is paused, so the worker gets no new jobs.' : resumed,
        };
      },
    },
  },
  goals: [
    {
      name: 'lost',
      text: 'Drag the clock to 21:30, then boot. Is the run still lost?',
      isReached: ({ state }) =>
        state.history.some((booted) => hasLostRun(booted) && booted.time - booted.replaced! >= 30 * MINUTE),
      needsReset: ({ state }) => state.history.at(-1)!.slot !== FIRST || isSweeping(state),
    },
    {
      name: 'survives',
      text: 'Pick an interval in Options. Boot, drag the clock, boot again.',
      isReached: ({ state }) => state.history.some(({ time, slot, replaced }) => slot === replaced && slot < time),
      needsReset: ({ state }) => isSweeping(state),
    },
    {
      name: 'duplicate',
      text: 'Pause the queue in Options, and get two pending jobs.',
      isReached: ({ keys }) => keys.sortedSet(MAIL.delayed).length + keys.list(MAIL.wait).length > 1,
    },
  ],
};
