import { addDelayed, fireTime, MAIL, markHead, readDue } from '#engine/queue/index.ts';
import { blockingCommands, scoredMembers, type Send } from '#engine/redis/index.ts';
import { oneOf, type ActionContext, type Result, type Scenario } from '#engine/replay/index.ts';
import { SECOND } from '#lib/time.ts';
import { OPENS } from '../shared/data/jobs.ts';
import { hiding } from '../shared/scenarios/hiding.ts';

/** Times are in seconds since the worker fell asleep. */
export const WELCOME_DUE = 10;
export const ADDED_AT = 3;
export const DELAY = 3;

export interface WakeUpState {
  readonly now: number;
  /** Whether the producer writes the marker and the worker blocks on it. */
  readonly hasMarker: boolean;
  /** How far the story has got. `marked` and `woken` happen only with the marker. */
  readonly phase: 'opening' | 'added' | 'marked' | 'woken' | 'waiting' | 'claimed';
  /** When the worker will next look for due jobs. */
  readonly alarm: number;
  /** The jobs that it claimed then, with their due times. */
  readonly claimed: readonly { readonly member: string; readonly due: number }[];
}

export type WakeUpActions = {
  add: readonly [];
  marker: readonly ['on' | 'off'];
};

type Context = ActionContext<WakeUpState>;

const toUnixMs = (seconds: number): number => OPENS + seconds * SECOND;
export const toSeconds = (unixMs: number): number => (unixMs - OPENS) / SECOND;
/** The due time that a score of the delayed set holds. */
export const dueOf = (score: number): number => toSeconds(fireTime(score));

/** Goes back to the start, when the worker has read the head and is sleeping until it is due. */
function begin({ prepare }: Pick<Context, 'prepare'>, send: Send, hasMarker: boolean): Result<WakeUpState> {
  prepare('DEL', MAIL.delayed, MAIL.marker);
  addDelayed(prepare, MAIL, { id: 'welcome', due: toUnixMs(WELCOME_DUE) });
  const [head] = scoredMembers(send('ZRANGE', MAIL.delayed, 0, 0, 'WITHSCORES'));
  const alarm = dueOf(head!.score);
  return {
    state: { now: ADDED_AT, hasMarker, phase: 'opening', alarm, claimed: [] },
    sentence: `The worker is asleep until \`welcome\` is due, at ${alarm} s.${hasMarker ? ' A producer can now wake it.' : ''}`,
    time: ADDED_AT,
  };
}

/** The producer writes the head's due time to the marker, which ends the worker's blocking pop. */
function wakeWorker(context: Context, state: WakeUpState): WakeUpState {
  const { send, moment } = context;
  markHead(hiding(context, 'ZRANGE'), MAIL);
  moment({
    state: { ...state, phase: 'marked' },
    sentence: 'The producer also writes that time to the marker.',
    ms: 1300,
  });
  const [, , score] = send('BZPOPMIN', MAIL.marker, state.alarm) as string[];
  const woken = { ...state, alarm: toSeconds(Math.floor(Number(score))) };
  moment({
    state: { ...woken, phase: 'woken' },
    sentence: 'The marker reaches the worker and cuts its sleep short.',
    ms: 1600,
  });
  return woken;
}

/** Lets the clock run until the worker's alarm. */
function sleep({ moment }: Context, before: WakeUpState, due: number): void {
  const state = { ...before, phase: 'waiting' } as const;
  const sentence = state.hasMarker
    ? `It goes back to sleep, but only until ${state.alarm} s.`
    : 'Nothing tells the worker, so it sleeps on.';
  moment({ state, sentence, ms: 1600 });
  // This starts just after the due time, so that the job looks late for as long as its label says so.
  const now = due + 0.1;
  if (now < state.alarm)
    moment({
      state: { ...state, now },
      sentence: '`audit` is due, but the worker is still asleep.',
      time: now,
      ms: 2100,
    });
}

/** Adds `audit` during the sleep, and plays on until the worker has claimed it. */
function add(context: Context, hasMarker: boolean): Result<WakeUpState> {
  const { send, prepare, moment } = context;
  const opening = begin(context, prepare, hasMarker);
  if (context.state.phase !== 'opening') {
    const sentence = `Back to ${ADDED_AT} s, with the wake-up ${hasMarker ? 'on' : 'off'}.`;
    moment({ ...opening, sentence, ms: 1100 });
  }

  const due = ADDED_AT + DELAY;
  addDelayed(hiding(context, 'ZREVRANGEBYSCORE'), MAIL, { id: 'audit', due: toUnixMs(due) });
  const added = { ...opening.state, phase: 'added' } as const;
  moment({
    state: added,
    sentence: `The producer adds \`audit\`, which is due at ${due} s.`,
    time: ADDED_AT,
    ms: 1300,
  });

  const state = hasMarker ? wakeWorker(context, added) : added;
  sleep(context, state, due);

  const now = state.alarm;
  const claimed = readDue(send, MAIL, toUnixMs(now)).map((member) => ({
    member,
    due: dueOf(Number(prepare('ZSCORE', MAIL.delayed, member))),
  }));
  send('ZREM', MAIL.delayed, ...claimed.map(({ member }) => member));
  return {
    state: { ...state, now, phase: 'claimed', claimed },
    sentence:
      now > due
        ? `Nothing woke the worker, so \`audit\` ran ${now - due} s late.`
        : 'The marker woke the worker, so `audit` ran on time.',
    time: now,
  };
}

/** A job with a short delay arrives while the worker is sleeping until a later one. */
export const wakeUp: Scenario<WakeUpState, WakeUpActions> = {
  id: 'wake-up',
  commands: () => blockingCommands,
  watch: () => [MAIL.delayed, MAIL.marker],
  now: ({ now }) => toUnixMs(now),
  start: (context) => begin(context, context.send, false),
  actions: {
    add: { params: [], run: (context) => add(context, context.state.hasMarker) },
    marker: {
      params: [oneOf(['on', 'off'])],
      // Once `audit` has been added, the same story is told again with the other setting.
      run: (context, setting) =>
        context.state.phase === 'opening'
          ? begin(context, context.send, setting === 'on')
          : add(context, setting === 'on'),
    },
  },
  goals: [
    {
      name: 'on-time',
      text: 'Wake the worker, so that `audit` runs on time.',
      isReached: ({ state }) => state.claimed.some(({ member, due }) => member === 'audit' && due === state.now),
    },
  ],
};
