import * as fc from 'fast-check';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { RealRedis } from '#tests/helpers/real-redis.ts';
import type { StoredJob } from '../job.ts';
import type { RepeatOptions } from '../job-scheduler.ts';
import type { Taken } from '../queue.ts';
import { runBullmqFunction } from '../testing/bullmq-function.ts';
import { Both, nextSlot, START } from '../testing/both.ts';
import { activeJobs, priority, tryOnce, tryOnQueues } from '../testing/step-trial.ts';
import { nextEverySlot, removeScheduler, scheduleNext, schedulerOf, upsertScheduler } from './schedule.ts';

let both: Both;
let real: RealRedis;
beforeAll(async () => {
  both = await Both.start();
  real = await RealRedis.start();
});
afterAll(async () => {
  await both.stop();
  await real.stop();
});

const TIME = fc.integer({ min: 1_795_990_000_000, max: 1_795_990_000_400 });
const TIME_OR_NONE = fc.option(TIME, { nil: undefined });

/** @param part 1 for the slot that the function returns, 2 for the offset */
function runEveryNextMillis(part: 1 | 2, args: readonly (number | undefined)[]): Promise<number> {
  const name = 'getJobSchedulerEveryNextMillis';
  const words = args.map((arg, at) => (arg === undefined ? 'nil' : `tonumber(ARGV[${at + 1}])`)).join(', ');
  const call = `(select(${part}, ${name}(${words})))`;
  return runBullmqFunction(real, { name, call }, '', ...args.map((arg) => arg ?? 0));
}

test('nextEverySlot is getJobSchedulerEveryNextMillis', async () => {
  const every = fc.constantFrom(40, 60, 1000);
  const offset = fc.constantFrom(0, 0, 1, 39, 70);
  await fc.assert(
    fc.property(fc.tuple(TIME_OR_NONE, every, TIME, offset, TIME_OR_NONE), async (args) => {
      const [previous, interval, now, ahead, startDate] = args;
      expect(nextEverySlot(previous, { every: interval, offset: ahead, startDate }, now)).toEqual({
        slot: await runEveryNextMillis(1, args),
        offset: await runEveryNextMillis(2, args),
      });
    }),
    { numRuns: 300 },
  );
});

interface Declaration {
  readonly repeat: RepeatOptions;
  readonly tier: number;
}

const declaration: fc.Arbitrary<Declaration> = fc.record({
  repeat: fc.constantFrom<RepeatOptions[]>(
    { every: 40 },
    { every: 40 },
    { every: 60 },
    { every: 60, startDate: START + 50 },
    { pattern: '* * * * * *' },
    { pattern: '*/2 * * * * *' },
  ),
  tier: priority,
});

/**
 * What happens to a scheduler named digest: ms pass, it is declared, a worker takes a job (and may be gone before it makes
 * the next one), somebody pauses the queue or promotes what is delayed.
 */
type Event = number | Declaration | 'take' | 'take and go' | 'pause' | 'resume' | 'promoteJobs';

const past: fc.Arbitrary<readonly Event[]> = fc.array(
  fc.oneof(
    { weight: 3, arbitrary: fc.constantFrom(1, 39, 40, 41, 200, 1000) },
    { weight: 3, arbitrary: declaration },
    { weight: 4, arbitrary: fc.constantFrom<Event[]>('take', 'take', 'take and go') },
    { weight: 2, arbitrary: fc.constantFrom<Event[]>('pause', 'resume', 'promoteJobs') },
  ),
  { maxLength: 8 },
);

async function declare({ repeat, tier }: Declaration): Promise<unknown> {
  return both.run('upsertJobScheduler', 'digest', repeat, { opts: { priority: tier } });
}

/** What the step is told where the script is told a repeat option. */
function timing(
  { every, startDate, pattern }: RepeatOptions,
  now: number,
): { readonly every: number; readonly startDate: number | undefined } | { readonly slot: number } {
  return every === undefined ? { slot: nextSlot(pattern!, now) } : { every, startDate };
}

/** @returns the time then, in Unix ms */
async function live(events: readonly Event[], begins: number): Promise<number> {
  let now = begins;
  for (const event of events) {
    if (typeof event === 'number') {
      await both.advance(event);
      now += event;
    } else if (event === 'take' || event === 'take and go') {
      const { job } = (await both.must('moveToActive', 'token')) as Taken;
      if (job && event === 'take') await both.must('updateJobScheduler', job.id);
    } else if (typeof event === 'object') {
      await declare(event);
    } else {
      await both.must(event);
    }
  }
  return now;
}

const FIELDS = ['every', 'offset', 'priority'] as const;

test('upsertScheduler is addJobScheduler-11, also where the queue is paused', async () => {
  await tryOnQueues(both, fc.record({ past, next: declaration }), async (found, { past: events, next }) => {
    const now = await live(events, found.now);
    return {
      step: (send, keys) =>
        upsertScheduler(send, keys, { id: 'digest', tier: next.tier, ...timing(next.repeat, now) }, now),
      script: () => declare(next),
      fields: FIELDS,
    };
  });
});

test.each<{ repeat: RepeatOptions; taken: number; slot: number | undefined }>([
  { repeat: { every: 40 }, taken: 32, slot: START + 32 * 40 },
  { repeat: { every: 40 }, taken: 33, slot: undefined },
  { repeat: { pattern: '* * * * * *' }, taken: 1, slot: undefined },
])('an upsert of $repeat finds $taken slots taken', async ({ repeat, taken, slot }) => {
  await both.reset();
  const when = timing(repeat, START);
  const first = 'slot' in when ? when.slot : START;
  for (let nth = 0; nth < taken; nth += 1) {
    await both.call('HSET', `emq:mail:repeat:digest:${first + nth * 40}`, 'delay', '0');
  }
  const run = await tryOnce(both, {
    step: (send, keys) => upsertScheduler(send, keys, { id: 'digest', tier: 0, ...when }, START),
    script: () => declare({ repeat, tier: 0 }),
    fields: FIELDS,
  });
  expect(run?.slot).toBe(slot);
});

test('scheduleNext is updateJobScheduler-12, for any job that was taken', async () => {
  const runs = await tryOnQueues(
    both,
    fc.record({ past, nth: fc.nat(4), tier: priority }),
    async (found, { past: events, nth }) => {
      await declare({ repeat: { every: 40 }, tier: 1 });
      const now = await live([...events, 'take and go'], found.now);
      const jobs = await activeJobs(both);
      const id = jobs[nth % jobs.length] ?? 'nobody';
      const tier = Number(await both.call('HGET', `emq:mail:${id}`, 'priority'));
      const pattern = ((await both.must('getJob', id)) as StoredJob | undefined)?.options.repeat?.pattern;
      return {
        step: (send, keys) => scheduleNext(send, keys, { id, tier }, now, pattern ? nextSlot(pattern, now) : undefined),
        script: () => both.must('updateJobScheduler', id),
        fields: FIELDS,
      };
    },
  );
  expect(new Set(runs.map((run) => run === undefined))).toEqual(new Set([false, true]));
});

test('removeScheduler is removeJobScheduler-3', async () => {
  const removed = await tryOnQueues(both, past, async (found, events) => {
    await live(events, found.now);
    return {
      step: (send, keys) => removeScheduler(send, keys, 'digest'),
      script: () => both.must('removeJobScheduler', 'digest'),
      fields: FIELDS,
    };
  });
  expect(new Set(removed)).toEqual(new Set([true, false]));
});

test('schedulerOf reads a scheduler’s id out of the ids of its jobs', () => {
  expect(['repeat:a:b:17', '17', 'repeat:a'].map(schedulerOf)).toEqual(['a:b', undefined, undefined]);
});
