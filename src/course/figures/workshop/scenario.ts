import { HOUR } from '#lib/time.ts';
import {
  addDelayed,
  backoffDelay,
  completeJob,
  countDue,
  dueBound,
  enqueue,
  failJob,
  fireTime,
  jobKey,
  MAIL,
  promote,
  removeScheduler,
  scheduleNext,
  sweep,
  takeJob,
  upsertScheduler,
} from '#engine/queue/index.ts';
import { ErrorReply, queueCommands, scoredMembers, splitArgs, toBytes, type Send } from '#engine/redis/index.ts';
import {
  isShareable,
  LEFT_OUT,
  oneOf,
  passesForData,
  SHELL_ADVICE,
  whole,
  type Action,
  type ActionContext,
  type Arg,
  type Result,
  type Scenario,
} from '#engine/replay/index.ts';
import { code, count } from '#lib/words.ts';
import { hiding } from '../shared/scenarios/hiding.ts';
import { slotOf } from '../shared/data/hours.ts';
import { declared, DIGEST, mondayAfter, SCHEDULES, type ScheduleName } from './digest.ts';
import { GOALS } from './goals.ts';
import { BOARD, displayName, isDigest, MAILS, READERS, START, weekTime, type WorkshopState } from './queue.ts';

const DELAYS = { none: 0, hour: HOUR, day: 24 * HOUR };
const SPANS = { quarter: 250, second: 1_000, hour: HOUR };
const ATTEMPTS = 3;
const BACKOFF = { type: 'exponential', delay: 1_000, jitter: 0.5 };
/** How many of the earliest delayed jobs can be promoted from the drawing. */
export const PROMOTABLE = 3;
/** Logged in place of a shell command that Redis would have run as data. */
const SHELL_LINE = '(shell command)';

type Mail = (typeof MAILS)[number];
type Delay = keyof typeof DELAYS;
type Priority = '0' | '1' | '10';
type Span = keyof typeof SPANS | 'next';
type Reader = (typeof READERS)[number];
type Switch = 'on' | 'off';

export type WorkshopActions = {
  add: readonly [id: Mail, delay: Delay, priority: Priority];
  take: readonly [];
  finish: readonly [];
  fail: readonly [];
  pass: readonly [span: Span];
  boot: readonly [schedule: ScheduleName];
  retire: readonly [];
  pause: readonly [paused: Switch];
  promote: readonly [rank: number];
  open: readonly [reader: Reader];
  command: readonly [line: string];
};

type Context = ActionContext<WorkshopState>;
type Outcome = Result<WorkshopState>;

/** Throws error replies, as `redis.call` does. */
function must(send: Send): Send {
  return (...words) => {
    const reply = send(...words);
    if (reply instanceof ErrorReply) throw reply;
    return reply;
  };
}

/** As in a Lua script, an error stops the action without rolling back its writes. */
function asScript<Args extends readonly Arg[]>(run: (context: Context, ...args: Args) => Outcome): typeof run {
  return (context, ...args) => {
    try {
      return run(
        {
          ...context,
          state: { ...context.state, added: undefined },
          send: must(context.send),
          prepare: must(context.prepare),
        },
        ...args,
      );
    } catch (error) {
      if (!(error instanceof ErrorReply)) throw error;
      return {
        state: context.state,
        sentence: 'The script stopped with an error. Its earlier writes are not rolled back.',
      };
    }
  };
}

/** Keeps job-hash bookkeeping out of the command log. */
const brief = (context: Context): Send => hiding(context, 'HGET', 'HSET', 'HMGET', 'EXISTS', 'HEXISTS', 'DEL');

function add(context: Context, id: Mail, delay: Delay, priority: Priority): Outcome {
  const { send, prepare, state } = context;
  send('INCR', MAIL.id);
  if (send('EXISTS', jobKey(MAIL, id)) === 1) {
    return {
      state,
      sentence: `${code(id)} already exists, so nothing was added. Go back to add it with other options.`,
    };
  }
  const tier = Number(priority);
  prepare('HSET', jobKey(MAIL, id), 'priority', tier, 'delay', DELAYS[delay]);
  if (DELAYS[delay] === 0) {
    enqueue(send, MAIL, { id, tier });
    return {
      state: { ...state, added: id },
      sentence:
        tier === 0
          ? `${code(id)} has no delay or priority, so it went straight to ${code('wait')}.`
          : `${code(id)} joined ${code('prioritized')} with priority ${tier}.`,
    };
  }
  const due = state.now + DELAYS[delay];
  addDelayed(send, MAIL, { id, due });
  return { state: { ...state, added: id }, sentence: `${code(id)} is delayed until ${weekTime(due)}.` };
}

function take(context: Context): Outcome {
  const { send, state } = context;
  const { now } = state;
  sweep(brief(context), MAIL, now);
  if (send('HEXISTS', MAIL.meta, 'paused') === 1)
    return { state, sentence: 'The queue is paused, so the worker gets nothing.' };
  const taken = takeJob(brief(context), MAIL);
  if (!taken) return { state, sentence: 'No job is ready, so the worker goes back to sleep.' };
  const slot = slotOf(taken.id);
  const following = mondayAfter(Math.max(now, slot), new Date(slot).getUTCHours());
  const next = scheduleNext(brief(context), MAIL, { id: taken.id, tier: 0 }, now, following);
  if (!next) return { state, sentence: `The worker took ${nameOf(taken.id)}.` };
  send('INCR', MAIL.id);
  return { state, sentence: `The worker took the digest and scheduled its next run for ${weekTime(next.slot)}.` };
}

/** Ends the most recently taken job. */
function withActive(context: Context, end: (id: string) => Outcome): Outcome {
  const [id] = context.prepare('LRANGE', MAIL.active, 0, 0) as string[];
  if (id !== undefined) return end(id);
  context.send('LLEN', MAIL.active);
  return { state: context.state, sentence: 'No job is active.' };
}

function finish(context: Context): Outcome {
  return withActive(context, (id) => {
    completeJob(brief(context), MAIL, id, context.state.now);
    return { state: context.state, sentence: `${nameOf(id)} was sent.` };
  });
}

function retryDelay(attempt: number): number | undefined {
  return attempt < ATTEMPTS ? backoffDelay(BACKOFF, attempt, { random: () => 0.5 }) : undefined;
}

function fail(context: Context): Outcome {
  return withActive(context, (id) => {
    const tier = Number(context.prepare('HGET', jobKey(MAIL, id), 'priority'));
    const { attempt, delay } = failJob(brief(context), MAIL, { id, tier }, context.state.now, retryDelay)!;
    const sentence =
      delay === undefined
        ? `${nameOf(id)} failed ${attempt} times and has no attempts left.`
        : `${nameOf(id)} failed. Its retry is due in ${delay} ms.`;
    return { state: { ...context.state, lastFailed: id }, sentence };
  });
}

function pass({ send, state }: Context, span: Span): Outcome {
  const now = span === 'next' ? nextDue(send, state.now) : state.now + SPANS[span];
  if (now === undefined) return { state, sentence: 'There is no future job to skip to.' };
  const due = countDue(send, MAIL, now);
  return { state: { ...state, now }, sentence: `It is ${weekTime(now)}, with ${count(due, 'delayed job')} due.` };
}

/** The next due time after `now`, in Unix ms. */
function nextDue(send: Send, now: number): number | undefined {
  const after = send('ZRANGEBYSCORE', MAIL.delayed, `(${dueBound(now)}`, '(inf', 'WITHSCORES', 'LIMIT', 0, 1);
  return scoredMembers(after).map(({ score }) => fireTime(score))[0];
}

function boot(context: Context, schedule: ScheduleName): Outcome {
  const { send, state } = context;
  const { now } = state;
  const next = upsertScheduler(brief(context), MAIL, declared(schedule, now), now);
  if (!next) return { state, sentence: 'The digest’s next run already has a job, so nothing was added.' };
  send('INCR', MAIL.id);
  const { slot, replaced = Infinity } = next;
  const isRunLost = replaced <= now && slot > now;
  const outcome = isRunLost
    ? 'deleted a digest that was already due'
    : next.replaced === undefined
      ? 'scheduled the digest'
      : 'replaced the pending digest';
  return {
    state: { ...state, isRunLost, upserts: state.upserts + 1, added: next.id },
    sentence: `The server’s upsert ${outcome}. Next run: ${weekTime(slot)}.`,
  };
}

function retire(context: Context): Outcome {
  const isGone = removeScheduler(brief(context), MAIL, DIGEST);
  return {
    state: context.state,
    sentence: isGone ? 'The digest’s schedule was removed.' : 'There is no schedule to remove.',
  };
}

function promoteRank(context: Context, rank: number): Outcome {
  const { send, state } = context;
  const [id] = send('ZRANGE', MAIL.delayed, rank, rank) as string[];
  if (id === undefined) return { state, sentence: 'There is no delayed job to promote.' };
  promote(brief(context), MAIL, id);
  return { state, sentence: `${nameOf(id)} was promoted, so the worker can take it now.` };
}

function command({ send, state }: Context, line: string): Outcome {
  if (line === LEFT_OUT) return { state, sentence: 'A line was left out here: only commands on data are shared.' };
  if (line === SHELL_LINE) return { state, sentence: `Not run: ${SHELL_ADVICE}` };
  const words = splitArgs(toBytes(line));
  if (!words) return { state, sentence: 'That command has an unclosed quote.' };
  if (words.length === 0) return { state, sentence: 'Type a command, such as `ZRANGE`.' };
  const isRefused = send(...words) instanceof ErrorReply;
  const [name = '', key] = words;
  const isUpsert = !isRefused && /^zadd$/i.test(name) && key === MAIL.delayed && words.some(isDigest);
  return {
    state: { ...state, added: undefined, upserts: state.upserts + Number(isUpsert) },
    sentence: `Redis ${isRefused ? 'rejected' : 'ran'} your command. Its reply is below.`,
  };
}

function admit(action: Action): Action {
  const isShell = action.name === 'command' && passesForData(String(action.args[0]), queueCommands);
  return isShell ? { ...action, args: [SHELL_LINE] } : action;
}

function share(action: Action): Action {
  if (action.name !== 'command') return action;
  const words = splitArgs(toBytes(String(action.args[0])));
  return words && (words.length === 0 || isShareable(words, queueCommands)) ? action : { ...action, args: [LEFT_OUT] };
}

const nameOf = (id: string): string => code(displayName(id));

/** One queue with delays, priorities, retries, a schedule and a leaderboard. */
export const workshop: Scenario<WorkshopState, WorkshopActions> = {
  id: 'workshop',
  watch: () => [...Object.values(MAIL), BOARD],
  now: ({ now }) => now,
  start({ send, prepare }) {
    prepare('ZADD', BOARD, 0, 'ann', 0, 'bob', 0, 'cat');
    send('EXISTS', MAIL.wait, MAIL.prioritized, MAIL.delayed);
    return {
      state: { now: START, upserts: 0, isRunLost: false },
      sentence: `It is ${weekTime(START)}, and the queue is empty.`,
    };
  },
  actions: {
    add: {
      params: [
        oneOf(MAILS),
        oneOf({ none: 'now', hour: 'in 1 h', day: 'in 24 h' }),
        oneOf<Priority>({ 0: 'none', 1: '1', 10: '10' }),
      ],
      run: asScript(add),
    },
    take: { params: [], run: asScript(take) },
    finish: { params: [], run: asScript(finish) },
    fail: { params: [], run: asScript(fail) },
    pass: {
      params: [oneOf({ quarter: '+250 ms', second: '+1 s', hour: '+1 h', next: 'Skip to next job' })],
      run: asScript(pass),
    },
    boot: {
      params: [
        oneOf({
          monday9: SCHEDULES.monday9.label,
          monday8: SCHEDULES.monday8.label,
          every60: SCHEDULES.every60.label,
          every90: SCHEDULES.every90.label,
        }),
      ],
      run: asScript(boot),
    },
    retire: { params: [], run: asScript(retire) },
    pause: {
      params: [oneOf({ on: 'Paused', off: 'Running' })],
      run: asScript(({ send, state }, paused) => {
        if (paused === 'on') send('HSET', MAIL.meta, 'paused', 1);
        else send('HDEL', MAIL.meta, 'paused');
        return { state, sentence: paused === 'on' ? 'The queue is paused.' : 'The queue is running again.' };
      }),
    },
    promote: { params: [whole(0, PROMOTABLE - 1)], run: asScript(promoteRank) },
    open: {
      params: [oneOf(READERS)],
      run: asScript(({ send, state }, reader) => {
        const opened = send('ZINCRBY', BOARD, 1, reader);
        // A command may have set any score.
        const emails = /inf/.test(String(opened)) ? 'infinitely many emails' : count(Number(opened), 'email');
        return { state, sentence: `${code(reader)} has opened ${emails}.` };
      }),
    },
    command: {
      params: [
        {
          ...oneOf([
            'ZREM emq:mail:delayed repeat:digest:1796029200000',
            'ZRANGE emq:mail:prioritized 0 -1 WITHSCORES',
            'LRANGE emq:mail:wait 0 -1',
            'ZADD board:opened GT 3 ann',
            'ZREVRANK board:opened ann',
          ]),
          maxLength: 400,
        },
      ],
      run: command,
    },
  },
  admit,
  share,
  goals: GOALS,
};
