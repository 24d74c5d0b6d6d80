import { MINUTE } from '#lib/time.ts';
import { MAIL } from '#engine/queue/keys.ts';
import { Replay } from '#engine/replay/index.ts';
import { Queue, Worker } from 'bullmq';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { RealRedis } from '#tests/helpers/real-redis.ts';
import { OPENS } from '../shared/data/jobs.ts';
import { worstLateness, pollOrSleep } from './scenario.ts';
import { describeSleeps } from './sleeps.ts';
import { ENDS, poll, sleep, type PlannedJob, type Run } from './workers.ts';

const frameAfter = (link = '') => new Replay(pollOrSleep, link).view().frame;
const bullmq = { longest: 10_000, hasMarker: true };
const job = (id: string, due: number, added = 0): PlannedJob => ({ id, added: OPENS + added, due: OPENS + due });
const commandsInMinute = ({ sent }: Run): number => sent.filter((time) => time < ENDS).length;

/** How late the reader's job is when nothing wakes the sleeper. @param longest in s */
const latenessWithoutMarker = (longest: number): number =>
  frameAfter(`1.sleep-${longest}.marker-off.add-3`).state.sleeper.lateness.audit!;

test('a poller sends a command each interval, and one more for each job; a job is late by less than an interval', () => {
  for (const interval of [10, 250, 1_000, 7_000, 60_000]) {
    const { poller, jobs } = frameAfter(`1.poll-${interval}`).state;
    const claimed = jobs.filter(({ id, due }) => due + poller.lateness[id]! < OPENS + MINUTE);
    expect(commandsInMinute(poller)).toBe(Math.ceil(MINUTE / interval) + claimed.length);
    for (const { id, due } of jobs) {
      expect(poller.lateness[id]).toBe((interval - ((due - OPENS) % interval)) % interval);
    }
  }
});

test('with the marker the sleeper is never late, whatever is added and however long it may sleep', () => {
  for (const longest of ['1', '10', '60']) {
    expect(worstLateness(frameAfter(`1.sleep-${longest}.add-1.add-50.add-7.add-20`).state.sleeper)).toBe(0);
  }
});

test('without the marker, the longest sleep bounds a new job’s lateness', () => {
  expect([2, 10, 60].map(latenessWithoutMarker)).toEqual([0, 4_000, 17_417]);
});

test('an add wakes the sleeper through the marker, which carries the head’s time', () => {
  const { exchanges, sentence } = frameAfter('1.add-3');
  expect(exchanges.map(({ command }) => command[0])).toEqual([
    'ZREVRANGEBYSCORE',
    'ZADD',
    'ZRANGE',
    'ZADD',
    'BZPOPMIN',
  ]);
  expect(exchanges.at(-1)?.reply).toEqual([MAIL.marker, '1', String(OPENS + 6_000)]);
  expect(sentence).toBe('Adding `audit` wakes the sleeper, which runs it on time. The poller runs it on time.');
});

test('without wake-ups, an add ends with the ZADD to the delayed set', () => {
  const { exchanges, sentence } = frameAfter('1.marker-off.add-3');
  expect(sentence).toContain('does not wake the sleeper');
  expect(exchanges.at(-1).command).toEqual(['ZADD', MAIL.delayed, String((OPENS + 6_000) * 4096), 'audit']);
});

test('adding a later job wakes the sleeper but keeps its wake time', () => {
  const { wakes, checks, lateness } = sleep([job('first', 9_000), job('second', 20_000, 2_000)], bullmq);
  expect(wakes.slice(0, 4).map((at) => at - OPENS)).toEqual([0, 0, 2_000, 9_000]);
  expect(checks.slice(0, 2).map((at) => at - OPENS)).toEqual([0, 9_000]);
  expect(lateness).toEqual({ first: 0, second: 0 });
});

test('an idle minute: bullmq’s worker looks 12 times and blocks 12 times', () => {
  const run = sleep([], bullmq);
  expect(run.wakes.length).toBe(12);
  // A look here is two commands, the range and the head; in EchoMQ both are in one script.
  expect(commandsInMinute(run)).toBe(12 * 2 + 12);
});

test('checks 6 times a minute while a job is delayed', () => {
  const run = sleep([job('later', 3_600_000)], bullmq);
  // It blocks once more than it looks: the first time the marker answers, because the job has just been added.
  expect(commandsInMinute(run)).toBe(6 * 2 + 7);
  expect(run.checks.filter((time) => time < ENDS)).toHaveLength(6);
});

test('the run goes on past the minute until every job is taken, but counts only the minute', () => {
  const run = poll([job('last', 59_000)], 40_000);
  expect(run.lateness).toEqual({ last: 21_000 });
  expect(commandsInMinute(run)).toBe(2);
  expect(run.wakes).toHaveLength(2);
});

test('plays the minute: a job stays in the poller’s set until the next poll', () => {
  const { moments, frame } = new Replay(pollOrSleep, '1.watch-10000').view();
  expect(moments.map(({ time, keys }) => [time! - OPENS, keys.sortedSet(MAIL.delayed).length])).toEqual([
    [0, 4],
    [23_417, 4],
    [30_000, 3],
    [31_503, 3],
    [40_000, 1],
    [48_860, 1],
    [50_000, 0],
  ]);
  expect(frame.keys.sortedSet(MAIL.delayed)).toEqual(frameAfter().keys.sortedSet(MAIL.delayed));
});

test('counts and plays the check at the very end of the minute', () => {
  const { moments, frame } = new Replay(pollOrSleep, '1.watch-30000').view();
  // Three checks, and a claim for each of the four jobs.
  expect(frame.sentence).toContain('took 7 Redis calls');
  expect(moments.at(-1)?.sentence).toMatch(/^At 60.0 s the poller found/);
  expect(moments.at(-1)?.keys.sortedSet(MAIL.delayed)).toEqual([]);
});

test('labels the sleeps that end with nothing due', () => {
  const { sleeper, jobs, longest } = frameAfter().state;
  expect(describeSleeps(sleeper, jobs, longest).map(({ from, to, text }) => [from - OPENS, to - OPENS, text])).toEqual([
    [0, 20_000, '10 s cap'],
    [31_503, 41_503, '10 s cap'],
    [48_860, 58_860, '5 s if empty'],
  ]);
});

test('refuses a fifth added job', () => {
  expect(frameAfter(`1${'.add-5'.repeat(5)}`).sentence).toMatch(/no room/);
});

let real: RealRedis;
beforeAll(async () => {
  real = await RealRedis.start();
});
afterAll(() => real.stop());

/** What a worker asked for: jobs, or to be blocked on the marker, and for how many seconds. */
type Sent = 'look' | { readonly block: number };

/** Lets bullmq's own worker run on a queue, and records what it asks its server for. */
async function watchWorker(name: string): Promise<{ sent: Sent[]; stop: () => Promise<void> }> {
  const worker = new Worker(name, async () => {}, { ...real.queueOptions, autorun: false });
  await worker.waitUntilReady();
  const sent: Sent[] = [];
  const { backend } = worker as unknown as { backend: Backend };
  const { moveToActive, waitForJob } = backend;
  backend.moveToActive = (...args) => {
    sent.push('look');
    return moveToActive.apply(backend, args);
  };
  backend.waitForJob = (timeout) => {
    sent.push({ block: timeout });
    return waitForJob.call(backend, timeout);
  };
  const running = worker.run();
  const stop = async (): Promise<void> => {
    await worker.close(true);
    await running;
  };
  return { sent, stop };
}

test('matches the checks and timeouts of BullMQ’s worker', async () => {
  const queue = new Queue('mail', real.queueOptions);
  await queue.add('send', {}, { delay: 30_000 });
  const { sent, stop } = await watchWorker('mail');
  await expect.poll(() => sent.length, { timeout: 5_000 }).toBe(3);
  await queue.add('send', {}, { delay: 4_000 });
  await expect.poll(() => sent.length, { timeout: 5_000 }).toBe(4);
  await stop();
  await queue.close();
  expect(sent).toEqual(['look', { block: 10 }, { block: 10 }, { block: expect.any(Number) }]);
  expect((sent[3] as { block: number }).block).toBeLessThanOrEqual(4);

  const { wakes, checks } = sleep([job('far', 30_000), job('near', 5_000, 1_000)], bullmq);
  expect(wakes.slice(0, 4).map((at) => at - OPENS)).toEqual([0, 0, 1_000, 5_000]);
  expect(checks.slice(0, 2).map((at) => at - OPENS)).toEqual([0, 5_000]);
});

test('bullmq’s own worker blocks for 5 s when nothing is delayed', async () => {
  const { sent, stop } = await watchWorker('empty');
  await expect.poll(() => sent.length, { timeout: 5_000 }).toBe(2);
  await stop();
  expect(sent).toEqual(['look', { block: 5 }]);
});

/** What bullmq's worker asks its server for. */
interface Backend {
  moveToActive(...args: unknown[]): Promise<unknown>;
  waitForJob(timeout: number): Promise<unknown>;
}

test('opens with the numbers that the lesson quotes, in which polling does twice the work and is still late', () => {
  const { poller, sleeper } = new Replay(pollOrSleep).view().frame.state;
  expect([poller, sleeper].map(({ sent }) => sent.filter((time) => time <= ENDS).length)).toEqual([65, 32]);
  expect(Math.min(...Object.values(poller.lateness))).toBeGreaterThan(0);
});

test.each(['1.sleep-5', '1.marker-off'])('says that %s replays the minute', (link) => {
  expect(frameAfter(link).sentence).toMatch(/^The minute is replayed\. Sleeping/);
});
