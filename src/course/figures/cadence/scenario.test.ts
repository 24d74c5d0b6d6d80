import { setTimeout as sleep } from 'node:timers/promises';
import { MINUTE } from '#lib/time.ts';
import { Both, START } from '#engine/queue/testing/both.ts';
import { realSlots } from '#engine/queue/testing/real-slots.ts';
import { Replay } from '#engine/replay/index.ts';
import { Queue, Worker } from 'bullmq';
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { RealRedis } from '#tests/helpers/real-redis.ts';
import { OPENS } from '../shared/data/jobs.ts';
import Figure from './Figure.tsx';
import { EVERY, mostAtOnce, overlapsOf, runsOf, skippedSlots, type Plan } from './runs.ts';
import { cadence } from './scenario.ts';

const sentenceAfter = (link: string): string => new Replay(cadence, link).view().frame.sentence;

/** Minutes after the first slot. */
const minutes = (moments: readonly number[]): number[] => moments.map((ms) => (ms - OPENS) / MINUTE);

test('schedules from the previous slot, regardless of lateness or duration', () => {
  expect(sentenceAfter('1.take')).toBe('Run 1 started on time.');
  expect(sentenceAfter('1.take.take')).toBe('Run 2 started 30 s late.');
  expect(sentenceAfter('1.take.take.take.take')).toBe('Run 4 started 90 s late, so run 5 is skipped.');
});

test('plays one moment for each run, in which Redis holds only the next slot', () => {
  const replay = new Replay(cadence);
  replay.act('play');
  const { moments } = replay.view();
  expect(minutes(moments.map(({ time }) => time!))).toEqual([0, 1.5, 3, 4.5, 6, 7.5]);
  expect(minutes(moments.map(({ keys }) => keys.sortedSet('emq:mail:repeat')[0]!.score))).toEqual([1, 2, 3, 5, 6, 8]);
  expect(moments.map(({ state }) => skippedSlots(state.runs).length)).toEqual([0, 0, 0, 1, 1, 2]);
});

test('long runs skip slots at concurrency 1 and overlap above it', () => {
  const plan = { length: 90_000, absence: 0 };
  const alone = runsOf({ ...plan, concurrency: 1 });
  expect(minutes(alone.map(({ slot }) => slot))).toEqual([0, 1, 2, 3, 5, 6]);
  expect(minutes(skippedSlots(alone))).toEqual([4, 7]);
  expect(mostAtOnce(alone)).toBe(1);
  const together = runsOf({ ...plan, concurrency: 3 });
  expect(skippedSlots(together)).toEqual([]);
  expect(mostAtOnce(together)).toBe(2);
  expect(overlapsOf(alone)).toEqual([]);
  expect(overlapsOf(together)[0]).toEqual({ from: OPENS + 60_000, to: OPENS + 90_000, active: 2 });
});

test.each([
  ['1.play', 'Runs take 90 s but are still due every 60 s, so runs 5 and 8 are skipped.'],
  ['1.length-60', 'Runs take 60 s, so each one starts on time.'],
  ['1.length-65', 'Runs take 65 s but are still due every 60 s, so some start late, although no run is skipped.'],
  ['1.concurrency-3', 'Runs take 90 s but are still due every 60 s, so up to 2 overlap and no run is skipped.'],
  ['1.length-30.absence-290', 'After an outage of 290 s, runs 2, 3, 4 and 5 are skipped.'],
  ['1.absence-30', 'With an outage of 30 s and each run taking 90 s, runs 4 and 7 are skipped.'],
  [
    '1.concurrency-3.length-240',
    'Runs take 240 s but are still due every 60 s, so up to 3 overlap and run 8 will be skipped.',
  ],
  [
    '1.length-240',
    'Runs take 240 s but are still due every 60 s, so runs 3, 4 and 5 are skipped. Runs 7 and 8 will be skipped too.',
  ],
])('%s ends on the cause and its effect', (link, sentence) => {
  expect(sentenceAfter(link)).toBe(sentence);
});

test.each([
  ['1.length-75', true],
  ['1.length-30.absence-90', true],
  ['1.length-70', false],
  ['1.concurrency-3.length-215', false],
  ['1.concurrency-2.length-155', false],
])('the challenge to skip one run needs one run at a time: %s gives %s', (link, isReached) => {
  const goal = cadence.goals.find(({ name }) => name === 'skip-one');
  expect(goal.isReached(new Replay(cadence, link).view().frame)).toBe(isReached);
});

test.each([
  ['1.play', 'so that no run has to wait'],
  ['1.length-180', 'so that no run has to wait'],
  ['1.length-181', 'and compare the result'],
  ['1.absence-30', 'and compare the result'],
])('after %s, the prompt only promises what three at a time will do', (link, ending) => {
  expect(Figure.definition.followUp(new Replay(cadence, link).view().frame)).toBe(`Turn on “3 at a time”, ${ending}.`);
});

describe('BullMQ’s worker on a real server', () => {
  let real: RealRedis;
  beforeAll(async () => {
    real = await RealRedis.start();
  });
  afterAll(() => real.stop());

  test.each([
    { lateness: 0, skipped: 0 },
    { lateness: 59_999, skipped: 0 },
    { lateness: 60_000, skipped: 0 },
    { lateness: 60_001, skipped: 1 },
    { lateness: 119_999, skipped: 1 },
    { lateness: 120_000, skipped: 2 },
    { lateness: 330_000, skipped: 5 },
  ])('skips $skipped slots when it takes a run $lateness ms late', async ({ lateness, skipped }) => {
    const from = OPENS + 123;
    const slots = await realSlots(
      real,
      { every: EVERY },
      { from, runs: 2, lateness: (run) => (run === 0 ? lateness : 0) },
    );
    expect(slots).toEqual([from, from + (1 + skipped) * EVERY]);
  });

  test.each<Plan>([
    { length: 90_000, absence: 0, concurrency: 1 },
    { length: 240_000, absence: 0, concurrency: 1 },
    { length: 150_000, absence: 95_000, concurrency: 2 },
    { length: 5_000, absence: 300_000, concurrency: 1 },
  ])('runs the slots that the figure draws: $length ms, $absence ms away, $concurrency at once', async (plan) => {
    const runs = runsOf(plan);
    const lateness = (run: number): number => runs[run]!.taken - runs[run]!.slot;
    const slots = await realSlots(real, { every: EVERY }, { from: OPENS, runs: runs.length, lateness });
    expect(slots).toEqual(runs.map(({ slot }) => slot));
  });

  test.each([
    [1, 0],
    [3, 0],
    [1, 90],
    [2, 90],
    [1, 300],
  ])(
    'skips the runs that the sentence names, with %i at a time after an outage of %i s',
    async (concurrency, outage) => {
      for (let seconds = 65; seconds <= 240; seconds += 5) {
        const freeAt = Array(concurrency).fill(OPENS + outage * 1000);
        function lateness(_, slot) {
          const start = Math.max(slot, freeAt.shift());
          freeAt.push(start + seconds * 1000);
          return start - slot;
        }
        const ran = minutes(await realSlots(real, { every: EVERY }, { from: OPENS, runs: 8, lateness }));
        const skipped = [1, 2, 3, 4, 5, 6, 7, 8].filter((number) => !ran.includes(number - 1));
        const sentence = sentenceAfter(`1.concurrency-${concurrency}.absence-${outage}.length-${seconds}`);
        const named =
          sentence
            .match(/(?<=runs? )\d.*? skipped/gi)
            ?.join()
            .match(/\d/g) ?? [];
        expect(named.map(Number), sentence).toEqual(skipped);
      }
    },
  );

  /** Runs a 50 ms schedule until three runs overlap or `patience` ms pass, and returns the number of active runs. */
  async function runAtOnce(concurrency: number, patience: number, globalConcurrency = 100): Promise<number> {
    const queue = new Queue(`at-once-${concurrency}-${globalConcurrency}`, real.queueOptions);
    await queue.setGlobalConcurrency(globalConcurrency);
    const three = Promise.withResolvers<void>();
    const end = Promise.withResolvers<void>();
    let runs = 0;
    const worker = new Worker(
      queue.name,
      async () => {
        runs += 1;
        if (runs === 3) three.resolve();
        await end.promise;
      },
      { ...real.queueOptions, concurrency },
    );
    await queue.upsertJobScheduler('digest', { every: 50 });
    await Promise.race([three.promise, sleep(patience)]);
    const atOnce = runs;
    await queue.removeJobScheduler('digest');
    end.resolve();
    await worker.close();
    await queue.close();
    return atOnce;
  }

  test('overlaps runs up to the worker and global concurrency limits', async () => {
    expect(await runAtOnce(3, 30_000)).toBe(3);
    // Ten slots go by, and the first run is still alone.
    expect(await runAtOnce(1, 500)).toBe(1);
    expect(await runAtOnce(3, 500, 1)).toBe(1);
  });

  test('skips cron slots in the same way', async () => {
    const plan = { from: OPENS, runs: 2, lateness: (run: number) => (run === 0 ? 150_000 : 0) };
    const slots = await realSlots(real, { pattern: '* * * * *' }, plan);
    expect(minutes(slots)).toEqual([1, 4]);
  });
});

describe('a failed run, on the simulator and with BullMQ', () => {
  const first = `repeat:digest:${START}`;
  let both: Both;
  beforeAll(async () => {
    both = await Both.start();
  });
  afterAll(() => both.stop());
  beforeEach(() => both.reset());

  /** The next run, in ms after the first slot. */
  const planned = async (): Promise<number> => Number(await both.call('ZSCORE', 'emq:mail:repeat', 'digest')) - START;

  test('schedules exactly one successor across all its attempts', async () => {
    await both.must('upsertJobScheduler', 'digest', { every: EVERY }, { opts: { attempts: 2 } });
    for (const _ of [1, 2]) {
      await both.must('moveToActive', 'token');
      await both.must('updateJobScheduler', first);
      await both.must('fail', first, 'token', { message: 'bounced' });
      expect(await planned()).toBe(EVERY);
      expect(await both.call('ZCARD', 'emq:mail:delayed')).toBe(1);
    }
    expect(await both.call('ZCARD', 'emq:mail:failed')).toBe(1);
  });

  test('is retried if its worker dies before scheduling the successor', async () => {
    await both.must('upsertJobScheduler', 'digest', { every: EVERY });
    await both.must('moveToActive', 'token');
    expect(await planned()).toBe(0);
    for (const stalled of [[], [first]]) {
      await both.advance(31_000);
      expect(await both.must('moveStalledJobsToWait')).toEqual(stalled);
    }
    await both.must('moveToActive', 'other');
    await both.must('updateJobScheduler', first);
    expect(await planned()).toBe(2 * EVERY);
  });
});
