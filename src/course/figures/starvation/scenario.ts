import { oneOf, whole, type ActionContext, type Result, type Scenario } from '#engine/replay/index.ts';
import { formatTime, MINUTE } from '#lib/time.ts';
import { count } from '#lib/words.ts';
import { range } from 'd3-array';
import {
  CLOSES,
  countLow,
  HOUR,
  JOB_MINUTES,
  keysOf,
  OPENS,
  PENALTY,
  runningAt,
  runTraffic,
  trafficAt,
  type Policy,
  type Settings,
  type Tier,
  type Traffic,
} from './traffic.ts';

export interface StarvationState extends Settings {
  /** What has happened by `now`. */
  readonly traffic: Traffic;
}

export type StarvationActions = {
  hour: readonly [];
  now: readonly [minute: number];
  policy: readonly [Policy];
  high: readonly [jobsAnHour: number];
  low: readonly [jobsAnHour: number];
};

export const POLICIES: Readonly<Record<Policy, string>> = {
  strict: 'Strict priority',
  ageing: 'Ageing',
  separate: 'Separate queues',
};
export const MAX_RATE: Readonly<Record<Tier, number>> = { high: 14, low: 6 };
/** Real ms per minute on the figure's clock. */
const MINUTE_MS = 110;
/** The first two events play at half speed, so that the reader can follow them. */
const SLOW_EVENTS = 2;

export const timeOfDay = (minute: number): string => formatTime(minute * MINUTE, 'minute');

function describe({ now, traffic: { runs } }: StarvationState): string {
  const low = countLow(runs);
  return `By ${timeOfDay(now)}, ${count(runs.length - low, 'high-priority job')} and ${count(low, 'low-priority job')} have started.`;
}

function describeMinute({ policy, traffic }: StarvationState): string {
  if (policy === 'separate') return 'Each worker takes jobs only from its own queue.';
  if (policy === 'ageing') return `A low-priority job can only be overtaken for its first ${PENALTY.low} minutes.`;
  return countLow(traffic.runs) === 0
    ? 'Each new high-priority job overtakes every low-priority job.'
    : 'A low-priority job starts only when no high-priority job is waiting.';
}

/** The minutes from `since` at which a job arrives, starts or finishes. */
function eventMinutes({ traffic: { runs, waiting }, now }: StarvationState, since: number): number[] {
  const events = new Set([
    ...[...runs, ...waiting].map(({ addedAt }) => addedAt),
    ...runs.flatMap(({ startedAt }) => [startedAt, startedAt + JOB_MINUTES]),
  ]);
  return range(since, now).filter((minute) => minute === since || events.has(minute));
}

/** Replays the whole morning. The minutes after `since` are logged and recorded as moments. */
function replay(
  { send, prepare, moment }: ActionContext<unknown>,
  { policy, rates, now }: Settings,
  since?: number,
): Result<StarvationState> {
  function run(senderAt: Parameters<typeof runTraffic>[1]): Traffic {
    prepare('DEL', ...keysOf('strict'), ...keysOf('separate'));
    return runTraffic({ policy, rates, now }, senderAt);
  }
  const countWaiting = (): void => keysOf(policy).forEach((key) => send('ZCARD', key));
  // A silent run comes first, because each moment lasts until the next event.
  const state = { policy, rates, now, traffic: run(() => prepare) };
  const minutes = since === undefined ? [] : eventMinutes(state, since);
  run((minute) => {
    // This is called as a minute begins, so the keys are as the previous minute left them.
    const time = minute - 1;
    const index = minutes.indexOf(time);
    if (index === 0) countWaiting();
    if (index >= 0) {
      const length = ((minutes[index + 1] ?? now) - time) * MINUTE_MS;
      // Nothing moves in the first moment.
      const ms = index === 0 ? MINUTE_MS : length * (index <= SLOW_EVENTS ? 2 : 1);
      const earlier = { ...state, now: time, traffic: trafficAt(state.traffic, time) };
      moment({ state: earlier, time, ms, sentence: describeMinute(earlier) });
    }
    return minute > (since ?? 0) ? send : prepare;
  });
  countWaiting();
  return { state, time: now, sentence: describe(state) };
}

/** A new setting applies to the whole morning, so the sentence says that the earlier run has been replaced. */
function rerun(context: ActionContext<unknown>, settings: Settings): Result<StarvationState> {
  const result = replay(context, settings);
  return { ...result, sentence: `The morning is replayed. ${describe(result.state)}` };
}

function rateAction(tier: Tier): Scenario<StarvationState, StarvationActions>['actions'][Tier] {
  return {
    params: [whole(1, MAX_RATE[tier])],
    continuous: true,
    run: (context, rate) => rerun(context, { ...context.state, rates: { ...context.state.rates, [tier]: rate } }),
  };
}

/** Two streams of jobs compete for two workers. */
export const starvation: Scenario<StarvationState, StarvationActions> = {
  id: 'starvation',
  watch: ({ policy }) => keysOf(policy),
  start: (context) => ({
    ...replay(context, { policy: 'strict', rates: { high: 12, low: 4 }, now: OPENS }),
    sentence: 'The workers finish 12 jobs an hour, and 12 high-priority jobs arrive every hour.',
  }),
  interrupt: ({ state }, minute) => ({ ...state, now: Math.min(minute, CLOSES) }),
  actions: {
    hour: {
      params: [],
      run: (context) =>
        replay(context, { ...context.state, now: Math.min(context.state.now + HOUR, CLOSES) }, context.state.now),
    },
    now: {
      params: [whole(OPENS, CLOSES)],
      continuous: true,
      run: (context, now) => replay(context, { ...context.state, now }),
    },
    policy: { params: [oneOf(POLICIES)], run: (context, policy) => rerun(context, { ...context.state, policy }) },
    high: rateAction('high'),
    low: rateAction('low'),
  },
  goals: [
    {
      name: 'spare-capacity',
      text: 'Go back to strict priority, and send fewer high jobs in Options.',
      isReached: ({ state }) => state.policy === 'strict' && countLow(state.traffic.runs) >= 3,
    },
    {
      name: 'idle-worker',
      text: 'With separate queues, slide to 14 high, 1 low. Play an hour. Who is idle?',
      isReached({ state: { policy, rates, traffic, now } }) {
        const hasBeenIdle = range(OPENS, now + 1).some((minute) => !runningAt(traffic.runs, 1, minute));
        return policy === 'separate' && rates.high === 14 && rates.low === 1 && hasBeenIdle;
      },
    },
    {
      name: 'everyone-waits',
      text: 'With ageing, raise both sliders fully and play until noon. Who waits?',
      isReached: ({ state: { policy, traffic, now } }) =>
        policy === 'ageing' && traffic.waiting.some(({ tier, addedAt }) => tier === 'high' && now - addedAt >= HOUR),
    },
  ],
};
