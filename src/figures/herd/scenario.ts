import { MAIL } from '#emq/keys.ts';
import { delayedScores, millisecondBand } from '#emq/scores.ts';
import { oneOf, whole, type ActionContext, type Result, type Scenario } from '#replay/index.ts';
import { OPENS } from '../shared/data/jobs.ts';
import { BUCKET, comeBack, fullestBucket, JOBS } from './plan.ts';
import { simulateService, type Traffic } from './service.ts';

export interface HerdState {
  /** In ms. */
  readonly delay: number;
  /** In hundredths. */
  readonly jitter: number;
  /** The random seed. */
  readonly outage: number;
  /** Due times of the first retries, in ms after the failure. */
  readonly times: readonly number[];
  readonly traffic: Traffic;
}

export type HerdActions = {
  jitter: readonly [percent: number];
  outage: readonly [];
  delay: readonly [ms: string];
};

/** Fails every job in the same millisecond and schedules its first retry. */
function failAll(
  { prepare, send, budget }: ActionContext<unknown>,
  policy: Omit<HerdState, 'times' | 'traffic'>,
): Result<HerdState> {
  const { delay, jitter, outage } = policy;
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
  const from = OPENS + fullestBucket(times).bucket * BUCKET;
  const load = send('ZCOUNT', MAIL.delayed, millisecondBand(from).min, millisecondBand(from + BUCKET - 1).max);
  const traffic = simulateService({ delay, jitter: jitter / 100 }, outage);
  const outcome = traffic.crashes.length === 0 ? 'and the service copes' : 'still enough to crash the service';
  return {
    state: { ...policy, times, traffic },
    sentence:
      jitter === 0
        ? `All ${JOBS} jobs retry at the same moment, and every wave crashes the service.`
        : `Random delays cut the peak to ${String(load)} jobs per ${BUCKET} ms, ${outcome}.`,
  };
}

/** A thousand jobs fail together and retry against the same service. */
export const herd: Scenario<HerdState, HerdActions> = {
  id: 'herd',
  watch: () => [MAIL.delayed],
  start: (context) => failAll(context, { delay: 1000, jitter: 0, outage: 1 }),
  actions: {
    jitter: {
      params: [whole(0, 100)],
      continuous: true,
      run: (context, jitter) => failAll(context, { ...context.state, jitter }),
    },
    outage: {
      params: [],
      run: (context) => failAll(context, { ...context.state, outage: context.state.outage + 1 }),
    },
    delay: {
      params: [oneOf({ 1000: '1 s', 2000: '2 s' })],
      run: (context, delay) => failAll(context, { ...context.state, delay: Number(delay) }),
    },
  },
  goals: [
    {
      name: 'spread',
      text: 'Keep the service up with jitter below 0.75.',
      isReached: ({ state }) => state.traffic.crashes.length === 0 && state.jitter < 75,
    },
    {
      name: 'half',
      text: 'Use Options to do the same with a jitter of 0.5 or less.',
      isReached: ({ state }) => state.traffic.crashes.length === 0 && state.jitter <= 50,
    },
  ],
};
