import { delayedScores, MAIL, millisecondBand } from '#engine/queue/index.ts';
import { oneOf, whole, type ActionContext, type Result, type Scenario } from '#engine/replay/index.ts';
import { OPENS } from '../shared/data/jobs.ts';
import { BUCKET, comeBack, fullestBucket, JOBS } from './plan.ts';
import { momentsOf } from './playback.ts';
import { lastWave, simulateService, type Traffic } from './service.ts';

/** The playhead's time before any job has retried, including one with no delay. */
const BEFORE = -1;

export interface HerdState {
  /** In ms. */
  readonly delay: number;
  /** The jitter of the jobs in Redis, in hundredths. */
  readonly jitter: number;
  /** The jitter of the second crowd. It differs only until the reader has played or changed it. */
  readonly compared: number;
  /** The random seed. */
  readonly outage: number;
  /** Due times of the first retries, in ms after the failure. */
  readonly times: readonly number[];
  readonly plain: Traffic;
  readonly jittered: Traffic;
  /** The playhead, in ms after the failure. */
  readonly now: number;
}

type Settings = Pick<HerdState, 'delay' | 'jitter' | 'compared' | 'outage'>;

export type HerdActions = {
  jitter: readonly [percent: number];
  play: readonly [];
  outage: readonly [];
  delay: readonly [ms: string];
};

/** Fails every job in the same millisecond and schedules its first retry. */
function failAll({ prepare, send, budget }: ActionContext<unknown>, settings: Settings): HerdState {
  const { delay, jitter, compared, outage } = settings;
  budget.spend(JOBS);
  const [delays = []] = comeBack({ delay, jitter: jitter / 100 }, 1, outage);
  const jobs = delays.map((time, index) => ({ id: `job-${index + 1}`, time }));
  // Without a delay a job goes straight back to work.
  const delayed = jobs.filter(({ time }) => time > 0);
  const times = delayed.map(({ time }) => time);
  const scores = delayedScores(times.map((time) => OPENS + time));
  const [first, ...others] = delayed.map(({ id }, index) => [scores[index]!, id]);
  prepare('DEL', MAIL.delayed);
  // Only the first job's command is shown.
  send('ZADD', MAIL.delayed, ...first!);
  prepare('ZADD', MAIL.delayed, ...others.flat());
  const plain = simulateService({ delay, jitter: 0 }, outage);
  const jittered = simulateService({ delay, jitter: compared / 100 }, outage);
  return { ...settings, times, plain, jittered, now: BEFORE };
}

/** Counts the first retries in the busiest bucket. */
function countPeak({ send }: ActionContext<unknown>, { times }: HerdState): number {
  const from = OPENS + fullestBucket(times).bucket * BUCKET;
  return Number(send('ZCOUNT', MAIL.delayed, millisecondBand(from).min, millisecondBand(from + BUCKET - 1).max));
}

/** Fails every job and plays all their retries. */
function run(context: ActionContext<unknown>, settings: Settings): Result<HerdState> {
  const state = failAll(context, settings);
  const { delay, jitter, jittered } = state;
  for (const moment of momentsOf(state)) {
    if (moment.time > 0 && moment.time <= delay)
      context.send('ZCOUNT', MAIL.delayed, 0, millisecondBand(OPENS + moment.time + BUCKET - 1).max);
    context.moment(moment);
  }
  const peak = countPeak(context, state);
  const outcome = jittered.crashes.length === 0 ? 'and the service copes' : 'but that still crashes the service';
  const now = lastWave(delay);
  return {
    state: { ...state, now },
    time: now,
    sentence:
      jitter === 0
        ? `Without jitter, all ${JOBS} jobs retry together, and every wave crashes the service.`
        : `Jitter cuts the busiest ${BUCKET} ms from ${JOBS} jobs to ${peak}, ${outcome}.`,
  };
}

/** A thousand jobs fail together and retry against the same service. */
export const herd: Scenario<HerdState, HerdActions> = {
  id: 'herd',
  watch: () => [MAIL.delayed],
  start(context) {
    const state = failAll(context, { delay: 1000, jitter: 0, compared: 100, outage: 1 });
    const sentence = `${countPeak(context, state)} jobs have just failed together. Without jitter, they will all retry in 1 s.`;
    return { state, sentence, time: BEFORE };
  },
  actions: {
    play: { params: [], run: (context) => run(context, { ...context.state, jitter: context.state.compared }) },
    jitter: {
      params: [whole(0, 100)],
      continuous: true,
      run: (context, jitter) => run(context, { ...context.state, jitter, compared: jitter }),
    },
    outage: {
      params: [],
      run: (context) => run(context, { ...context.state, outage: context.state.outage + 1 }),
    },
    delay: {
      params: [oneOf({ 1000: '1 s', 2000: '2 s' })],
      run: (context, delay) => run(context, { ...context.state, delay: Number(delay) }),
    },
  },
  goals: [
    {
      name: 'spread',
      text: 'Drag the jitter below 0.75 without crashing the service.',
      isReached: ({ state }) => state.jittered.crashes.length === 0 && state.compared < 75,
    },
    {
      name: 'half',
      text: 'Choose a 2 s delay in Options, and drag the jitter to 0.5.',
      isReached: ({ state }) => state.jittered.crashes.length === 0 && state.compared <= 50,
    },
  ],
};
