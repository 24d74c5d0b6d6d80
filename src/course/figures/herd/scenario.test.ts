import { MAIL } from '#engine/queue/keys.ts';
import { fireTime } from '#engine/queue/scores.ts';
import { addDelayed } from '#engine/queue/steps/add.ts';
import { Redis, scoredMembers, seededRandom } from '#engine/redis/index.ts';
import { Replay } from '#engine/replay/index.ts';
import { sum } from 'd3-array';
import { createRequire } from 'node:module';
import { afterEach, expect, test, vi } from 'vitest';
import { OPENS } from '../shared/data/jobs.ts';
import { comeBack, fullestBucket, JOBS } from './plan.ts';
import { herd } from './scenario.ts';
import { simulateService } from './service.ts';

/** BullMQ does not export this class. */
const { Backoffs } = createRequire(import.meta.resolve('bullmq'))('./classes/backoffs.js') as {
  Backoffs: { calculate(backoff: object, attempt: number, error: Error, job: undefined): number };
};

afterEach(() => vi.restoreAllMocks());

const frameAfter = (link: string) => new Replay(herd, link).view().frame;

test.each([0, 0.25, 0.5, 1])('jitter %d gives the same delays as BullMQ', (jitter) => {
  const chance = seededRandom(1);
  vi.spyOn(Math, 'random').mockImplementation(chance);
  let failures = Array.from({ length: JOBS }, () => 0);
  for (const [index, times] of comeBack({ delay: 1000, jitter }, 5).entries()) {
    failures = failures.map(
      (at) =>
        at +
        Backoffs.calculate({ type: 'exponential', delay: 1000, jitter }, index + 1, new Error('bounced'), undefined),
    );
    expect(times).toEqual(failures);
  }
});

/** The peak load of each retry. */
function worst(jitter: number): number[] {
  return comeBack({ delay: 1000, jitter }, 5).map((times) => fullestBucket(times).jobs);
}

test('jitter flattens a peak that would otherwise repeat at every retry', () => {
  expect(worst(0)).toEqual([JOBS, JOBS, JOBS, JOBS, JOBS]);
  // Twenty on average, across fifty buckets.
  expect(worst(0.5)[0]).toBeGreaterThan(20);
  expect(worst(0.5)[0]).toBeLessThan(40);
  expect(worst(1)[0]).toBeLessThan(25);
});

test.each(['', '1.jitter-50', '1.delay-2000.jitter-100.outage'])('%s matches failing the jobs one by one', (link) => {
  const { keys, state } = frameAfter(link);
  const redis = new Redis();
  const [delays = []] = comeBack({ delay: state.delay, jitter: state.jitter / 100 }, 1, state.outage);
  for (const [index, delay] of delays.entries()) {
    if (delay > 0) {
      addDelayed((...words) => redis.call(...words.map(String)), MAIL, {
        id: `job-${index + 1}`,
        due: OPENS + delay,
      });
    }
  }
  expect(keys.sortedSet(MAIL.delayed)).toEqual(
    scoredMembers(redis.call('ZRANGE', MAIL.delayed, '0', '-1', 'WITHSCORES')),
  );
});

test('the peak matches ZCOUNT, and no job is earlier than jitter allows', () => {
  for (const jitter of [0, 5, 25, 50, 75, 100]) {
    const { keys, state, exchanges } = frameAfter(`1.jitter-${jitter}`);
    expect(exchanges.at(-1)).toMatchObject({ command: ['ZCOUNT', MAIL.delayed, expect.anything(), expect.anything()] });
    expect(exchanges.at(-1)!.reply).toBe(fullestBucket(state.times).jobs);
    const first = fireTime(keys.sortedSet(MAIL.delayed)[0]!.score) - OPENS;
    expect(first).toBeGreaterThanOrEqual(1000 - 10 * jitter);
  }
});

test('a zero delay skips the delayed set', () => {
  const outage = Array.from({ length: 20 }, (_, index) => index + 1).find((number) =>
    comeBack({ delay: 1000, jitter: 1 }, 1, number)[0]!.includes(0),
  )!;
  const { state, keys } = frameAfter(`1.jitter-100${'.outage'.repeat(outage - 1)}`);
  const atOnce = JOBS - state.times.length;
  expect(atOnce).toBeGreaterThan(0);
  expect(keys.sortedSet(MAIL.delayed)).toHaveLength(JOBS - atOnce);
});

test('each run draws new delays', () => {
  const [one, other] = ['1.jitter-50', '1.jitter-50.outage'].map((link) => frameAfter(link).state.times);
  expect(one).not.toEqual(other);
  expect(one).toHaveLength(other!.length);
});

test('stops an over-long link and reports the step', async () => {
  const replay = new Replay(herd);
  await replay.open(`1${'.jitter-50.outage'.repeat(1000)}`);
  const { position, problem } = replay.view();
  expect(problem).toMatch(new RegExp(`^Stopped at step ${position} of 2000: `));
  expect(position).toBeGreaterThan(10);
  expect(position).toBeLessThan(1000);
});

test('every wave crashes the service without jitter, and none does with full jitter', () => {
  expect(frameAfter('').state.plain).toMatchObject({ crashes: [1000, 3000, 7000], served: 0 });
  expect(frameAfter('1.jitter-100').state.jittered).toMatchObject({ crashes: [], served: JOBS });
});

test.each([
  ['1.jitter-50', 32, 1],
  ['1.jitter-50.delay-2000', 18, 0],
])('%s has the peak that the lesson quotes', (link, peak, crashes) => {
  const { state } = frameAfter(link);
  expect([fullestBucket(state.times).jobs, state.jittered.crashes.length]).toEqual([peak, crashes]);
});

test('the recommended backoff keeps the service up in 100 random runs', () => {
  for (let seed = 1; seed <= 100; seed += 1) {
    expect(simulateService({ delay: 2000, jitter: 0.5 }, seed).crashes).toEqual([]);
  }
});

test('jobs that hit a crash succeed in a later, thinner wave', () => {
  const { crashes, served, loads } = frameAfter('1.jitter-30').state.jittered;
  expect([crashes.length, served]).toEqual([1, JOBS]);
  expect(loads.at(-1)!.at).toBeGreaterThan(2000);
});

test('plays both crowds under one playhead, and counts the jobs that have come due so far', () => {
  const { moments } = new Replay(herd, '1.play').view();
  const crash = moments.find(({ sentence }) => sentence.includes('crash'))!;
  expect(crash.time).toBe(crash.state.plain.crashes[0]);
  const { time = 0, state, exchanges } = moments[3]!;
  const served = sum(state.jittered.loads, ({ at, jobs }) => (at <= time ? jobs : 0));
  // A job with no delay skips the delayed set.
  expect(exchanges.at(-1)!.reply).toBe(served - (JOBS - state.times.length));
});
