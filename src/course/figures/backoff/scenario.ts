import { DAY } from '#lib/time.ts';
import { backoffDelay, delayedScore, MAIL } from '#engine/queue/index.ts';
import { oneOf, whole, type ActionContext, type Result, type Scenario } from '#engine/replay/index.ts';
import { code } from '#lib/words.ts';
import { range, sort } from 'd3-array';
import { formatWait } from '../shared/data/format-wait.ts';
import { OPENS } from '../shared/data/jobs.ts';

export const JOB = 'invoice';
/** How long the waits of a run take to watch, in ms. Each wait gets its share, so each hop takes twice as long as the last. */
const RUN_MS = 6000;
/** A long wait is split into moments, so that one step covers at most this share of a run. */
const LONGEST_STEP = 1 / 7;
/** How long the job rests after a failure, in ms, unless its next wait is too small a share of the run to see. */
const REST_MS = 400;
const SHORTEST_VISIBLE = 1 / 40;

interface Retry {
  /** In ms, from the failure before it. */
  readonly delay: number;
  /** In ms after the first failure. */
  readonly at: number;
}

export interface BackoffState {
  /** The base delay, in ms. */
  readonly delay: number;
  /** Includes the first run. A capped job gets more, so that it keeps trying for just as long. */
  readonly attempts: number;
  readonly isCapped: boolean;
  /** Which retry the job waits for, from 1. */
  readonly current: number;
  /** How long the service is down, in ms. */
  readonly outage: number;
  /** The playhead, in ms after the first failure. */
  readonly now: number;
}

export type BackoffActions = {
  fail: readonly [];
  run: readonly [];
  outage: readonly [ms: number];
  delay: readonly [ms: number];
  attempts: readonly [number];
  cap: readonly ['on' | 'off'];
};

type Policy = Pick<BackoffState, 'delay' | 'attempts' | 'isCapped'>;

const OPENING: BackoffState = { delay: 1000, attempts: 6, isCapped: false, current: 1, outage: 18_000, now: 0 };

const delayAfter = (attempt: number, base: number): number =>
  backoffDelay({ type: 'exponential', delay: base }, attempt, { random: () => 0 });

/** The cap, in ms. It is a quarter of the longest uncapped delay, so that it is visible at any scale. */
export const capOf = ({ delay, attempts }: Policy): number => delayAfter(Math.max(attempts - 3, 1), delay);

/** The retry schedule, assuming that each attempt fails as soon as it is due. It ends at the same time with or without the cap. */
export function retriesOf(policy: Policy): Retry[] {
  const end = delayAfter(policy.attempts, policy.delay) - policy.delay;
  const cap = policy.isCapped ? capOf(policy) : Infinity;
  const retries: Retry[] = [];
  for (let at = 0; at < end;) {
    const delay = Math.min(delayAfter(retries.length + 1, policy.delay), cap);
    at += delay;
    retries.push({ delay, at });
  }
  return retries;
}

/** How many attempts the job gets, including any that the cap adds. */
const attemptsOf = (policy: Policy): number => retriesOf(policy).length + 1;

const longestWait = (policy: Policy): number => retriesOf(policy).at(-1)!.delay;

/** The number of the first retry after the outage, or of the last retry if none gets that far. */
export function finalRetry(state: BackoffState): number {
  return retriesOf(state).findIndex(({ at }) => at >= state.outage) + 1 || attemptsOf(state) - 1;
}

function describeRetry(state: BackoffState, { delay, at }: Retry): string {
  const { current, outage, now } = state;
  const attempts = attemptsOf(state);
  if (now < at) return `${code(JOB)} has just failed, so it waits ${formatWait(delay)} before attempt ${current + 1}.`;
  const wait = `${code(JOB)} waits ${formatWait(delay)} for attempt ${current + 1} of ${attempts}`;
  if (at >= outage)
    return `${wait}, which runs ${at === outage ? 'just as' : `${formatWait(at - outage)} after`} the service recovers.`;
  return current === attempts - 1
    ? `${wait}. The service is still down, so the job fails.`
    : `${wait}, and the service is still down.`;
}

function describePolicy(policy: Policy): string {
  return policy.isCapped
    ? `In this run, the delay stops doubling at ${formatWait(capOf(policy))}, and ${code(JOB)} gets ${attemptsOf(policy)} attempts.`
    : `In this run, ${code(JOB)} waits twice as long each time it fails.`;
}

/** Schedules the current retry. Once the playhead has left the first failure, it goes to that retry's due time. */
function delayJob({ prepare, send }: ActionContext<unknown>, settings: BackoffState): Result<BackoffState> {
  const retry = retriesOf(settings)[settings.current - 1]!;
  // The outage has to cover every attempt that has already failed.
  const failedAt = retry.at - retry.delay;
  const outage = settings.outage > failedAt ? settings.outage : failedAt + Math.round(retry.delay / 8);
  const state = { ...settings, outage, now: settings.now === 0 ? 0 : retry.at };
  prepare('DEL', MAIL.delayed);
  send('ZADD', MAIL.delayed, delayedScore(OPENS + retry.at, undefined), JOB);
  return { state, sentence: describeRetry(state, retry), time: state.now };
}

/** Schedules a retry and records the wait for it. @param span how much time `RUN_MS` stands for, in ms */
function waitForRetry(context: ActionContext<unknown>, settings: BackoffState, span: number): Result<BackoffState> {
  const { delay, at } = retriesOf(settings)[settings.current - 1]!;
  const result = delayJob(context, { ...settings, now: at });
  const { outage } = result.state;
  const steps = Math.ceil(delay / (span * LONGEST_STEP));
  const times = range(steps).map((step) => at - delay + (step * delay) / steps);
  const stops = sort(new Set(outage < at ? [...times, outage] : times));
  if (delay >= span * SHORTEST_VISIBLE) stops.unshift(at - delay);
  for (const [index, now] of stops.entries()) {
    const until = stops[index + 1] ?? at;
    context.moment({
      state: { ...result.state, now },
      sentence:
        now < outage
          ? describePolicy(settings)
          : `The service is back, but ${code(JOB)} isn’t due until ${formatWait(at)}.`,
      time: now,
      ms: until === now ? REST_MS : (RUN_MS * (until - now)) / span,
    });
  }
  return result;
}

/** Plays the outage from its start. */
function runRetries(context: ActionContext<BackoffState>, changes: Partial<BackoffState>): Result<BackoffState> {
  const state = { ...context.state, ...changes };
  const last = finalRetry(state);
  const { at } = retriesOf(state)[last - 1]!;
  for (const current of range(1, last)) waitForRetry(context, { ...state, current }, at);
  return waitForRetry(context, { ...state, current: last }, at);
}

/** A job that backs off exponentially during an outage. */
export const backoff: Scenario<BackoffState, BackoffActions> = {
  id: 'backoff',
  watch: () => [MAIL.delayed],
  start: (context) => delayJob(context, OPENING),
  actions: {
    run: { params: [], run: (context) => runRetries(context, {}) },
    outage: { params: [whole(1, 1e12)], continuous: true, run: (context, outage) => runRetries(context, { outage }) },
    cap: { params: [oneOf(['on', 'off'])], run: (context, cap) => runRetries(context, { isCapped: cap === 'on' }) },
    fail: {
      params: [],
      run(context) {
        const { state } = context;
        const next = retriesOf(state)[state.current];
        if (next) return waitForRetry(context, { ...state, current: state.current + 1 }, 2 * next.delay);
        const sentence = 'This is the last attempt. If it fails, the job moves to the failed set.';
        return { state, sentence, time: state.now };
      },
    },
    delay: {
      params: [whole(100, 600_000)],
      continuous: true,
      run(context, delay) {
        const result = delayJob(context, { ...context.state, delay });
        const { outage, current } = result.state;
        if (outage === context.state.outage) return result;
        const sentence = `The outage has been extended to ${formatWait(outage)}, so that attempt ${current} still fails.`;
        return { ...result, sentence };
      },
    },
    attempts: {
      params: [whole(2, 21)],
      continuous: true,
      run(context, attempts) {
        const state = { ...context.state, attempts };
        const result = delayJob(context, { ...state, current: Math.min(state.current, attemptsOf(state) - 1) });
        return { ...result, sentence: `${result.sentence} The longest wait is ${formatWait(longestWait(state))}.` };
      },
    },
  },
  goals: [
    {
      name: 'hours',
      text: 'Turn the cap off. In Options, set the base delay to 300000 ms.',
      isReached: ({ state }) => !state.isCapped && state.delay >= 300_000,
    },
    {
      name: 'days',
      text: 'With the cap off, add attempts in Options until one waits six days.',
      isReached: ({ state }) => longestWait(state) >= 6 * DAY,
    },
  ],
};
