import { oneOf, whole, type ActionContext, type Result, type Scenario } from '#engine/replay/index.ts';
import { clockTime, count } from '#lib/words.ts';
import { range } from 'd3-array';
import {
  CLOSES,
  countLow,
  HOUR,
  JOB_MINUTES,
  keysOf,
  OPENS,
  runningAt,
  runTraffic,
  type Policy,
  type Settings,
  type Tier,
  type Traffic,
} from './traffic.ts';

/** All three policies are drawn. `policy` is the one whose keys and commands are shown. */
export interface StarvationState extends Settings {
  /** Where the action stops the clock. During playback, `now` is earlier. */
  readonly until: number;
  /** What each policy has done with the same arrivals by then. */
  readonly outcomes: Readonly<Record<Policy, Traffic>>;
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

export const timeOfDay = (minute: number): string => clockTime(Math.floor(minute) * 60_000).slice(0, 'hh:mm'.length);

function describe({ now, outcomes: { strict, ageing, separate } }: StarvationState): string {
  return `By ${timeOfDay(now)}, strict priority started ${count(countLow(strict), 'low-priority job')}, ageing ${countLow(ageing)} and separate queues ${countLow(separate)}.`;
}

function describeMinute({ outcomes }: StarvationState, minutesPlayed: number): string {
  return minutesPlayed >= 15 && countLow(outcomes.strict) === 0
    ? 'Under strict priority, each new high-priority job overtakes every low-priority job.'
    : 'The same jobs arrive under all three policies.';
}

/** The minutes from `since` at which a worker starts or finishes a job under any policy. */
function eventMinutes({ outcomes, until }: StarvationState, since: number): number[] {
  const starts = new Set(Object.values(outcomes).flatMap(({ runs }) => runs.map(({ startedAt }) => startedAt)));
  return range(since, until).filter(
    (minute) => minute === since || starts.has(minute) || starts.has(minute - JOB_MINUTES),
  );
}

/** Replays the whole morning under each policy. The minutes after `since` are logged and recorded as moments. */
function replay(
  { send, prepare, moment }: ActionContext<unknown>,
  { policy, rates, now }: Settings,
  since?: number,
): Result<StarvationState> {
  function run(other: Policy, senderAt: Parameters<typeof runTraffic>[1] = () => prepare): Traffic {
    prepare('DEL', ...keysOf('strict'), ...keysOf('separate'));
    return runTraffic({ policy: other, rates, now }, senderAt);
  }
  const countWaiting = (): void => keysOf(policy).forEach((key) => send('ZCARD', key));
  const outcomes = { strict: run('strict'), ageing: run('ageing'), separate: run('separate') };
  const state = { policy, rates, now, until: now, outcomes };
  const minutes = since === undefined ? [] : eventMinutes(state, since);
  run(policy, (minute) => {
    // This is called as a minute begins, so the keys are as the previous minute left them.
    const time = minute - 1;
    const index = minutes.indexOf(time);
    if (index === 0) countWaiting();
    if (index >= 0) {
      const ms = ((minutes[index + 1] ?? now) - time) * MINUTE_MS;
      moment({ state: { ...state, now: time }, time, ms, sentence: describeMinute(state, time - minutes[0]!) });
    }
    return minute > (since ?? 0) ? send : prepare;
  });
  countWaiting();
  return { state, time: now, sentence: describe(state) };
}

function rateAction(tier: Tier): Scenario<StarvationState, StarvationActions>['actions'][Tier] {
  return {
    params: [whole(1, MAX_RATE[tier])],
    continuous: true,
    run: (context, rate) => replay(context, { ...context.state, rates: { ...context.state.rates, [tier]: rate } }),
  };
}

/** Two streams of jobs compete for two workers. */
export const starvation: Scenario<StarvationState, StarvationActions> = {
  id: 'starvation',
  watch: ({ policy }) => keysOf(policy),
  start: (context) => ({
    ...replay(context, { policy: 'strict', rates: { high: 12, low: 4 }, now: OPENS }),
    sentence: 'Each policy has two workers, which together finish 12 jobs an hour.',
  }),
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
    policy: { params: [oneOf(POLICIES)], run: (context, policy) => replay(context, { ...context.state, policy }) },
    high: rateAction('high'),
    low: rateAction('low'),
  },
  goals: [
    {
      name: 'spare-capacity',
      text: 'Run three low-priority jobs under strict priority.',
      isReached: ({ state }) => countLow(state.outcomes.strict) >= 3,
    },
    {
      name: 'idle-worker',
      text: 'Keep a worker idle half the time while 12 jobs wait.',
      isReached({ state: { outcomes, now } }) {
        const { waiting, runs } = outcomes.separate;
        const idleMinutes = range(now - HOUR, now).filter((minute) => !runningAt(runs, 1, minute));
        return waiting.length >= 12 && idleMinutes.length >= HOUR / 2;
      },
    },
    {
      name: 'everyone-waits',
      text: 'With ageing, make a high-priority job wait for an hour.',
      isReached: ({ state: { outcomes, now } }) =>
        outcomes.ageing.waiting.some(({ tier, addedAt }) => tier === 'high' && now - addedAt >= HOUR),
    },
  ],
};
