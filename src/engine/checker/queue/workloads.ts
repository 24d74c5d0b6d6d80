/** Scenarios whose jobs are generated. They are seeded, so a file gets the same verdict every time. */
import { DAY, HOUR } from '#lib/time.ts';
import { seededRandom } from '#engine/redis/index.ts';
import { takeSnapshot } from '../trace/snapshot.ts';
import { byArrival, byDueTime, byPriority, type OrderRule } from './ledger.ts';
import { PRODUCER, SECOND_PRODUCER, WORKER_A, type QueueDriver, type Scenario } from './queue-driver.ts';

/** Each breaks a different way of packing an id into a member, a key or JSON. */
const IDS = [
  'order:42',
  'order:4',
  'eu|invoice',
  'reset-password',
  'weekly digest',
  'say "hi"',
  '0071',
  'job10',
  'job1',
  "o'brien@example.com",
  'café/menu_2.pdf',
  '50%,[a];b#c=(d*~+&!$',
];
const SHORT_DELAYS = [0, 0, 0, 7, 40, 650, 1500];
const LONG_DELAYS = [2 * HOUR, 30 * DAY, 365 * DAY];
const PRIORITIES = [1, 2, 2, 9, 10, 10, 99, 100];
const JOBS_PER_ROUND = 3;

interface Workload {
  readonly seed: number;
  readonly rules: readonly OrderRule[];
  /** Crashes the worker in each round. */
  readonly crashes?: boolean;
}

/* oxlint-disable no-await-in-loop -- jobs are added and taken one after another */

/** Rounds of adding a few jobs and taking some, so that a backlog builds up. The ledger judges every `take()`. */
export function mixedJobs({ seed, rules, crashes = false }: Workload): Scenario {
  return async (queue) => {
    const random = seededRandom(seed);
    const pick = <T>(items: readonly T[]): T => items[Math.floor(random() * items.length)]!;
    queue.ledger.rules = rules;
    for (let first = 0; first < IDS.length; first += JOBS_PER_ROUND) {
      // Until step 6, nothing may depend on what happens to a job 30 s after it was taken.
      const delays = first === 0 || crashes ? [...SHORT_DELAYS, ...LONG_DELAYS] : SHORT_DELAYS;
      for (const id of IDS.slice(first, first + JOBS_PER_ROUND)) {
        const options = { delay: pick(delays), ...(rules.includes(byPriority) && { priority: pick(PRIORITIES) }) };
        await queue.add(id, options, pick([PRODUCER, SECOND_PRODUCER]));
      }
      if (crashes && first > 0) await queue.crashAndExpire();
      await queue.waitUntilAllDue();
      await queue.expectJob();
      await queue.expectJob([WORKER_A], { keeps: crashes });
    }
    if (crashes) await queue.crashAndExpire();
    await queue.drain();
    if (crashes) await queue.expectNoReturn(WORKER_A);
  };
}

/** Many jobs that are all due before the first `take()`. The one that is due last can be the most urgent. */
export function burst(count: number, { isLastUrgent = false } = {}): Scenario {
  return async (queue) => {
    queue.ledger.rules = [byDueTime, byPriority];
    queue.trial.isHurried = true;
    for (let index = 0; index < count; index += 1) {
      // 7 shares no factor with the counts in use, so this shuffles the ranks.
      const rank = (index * 7 + 3) % count;
      const priority = rank === count - 1 ? 2 : 5;
      await queue.add(`job${index}`, { delay: 200 + rank * 90, ...(isLastUrgent && { priority }) });
    }
    await queue.waitUntilAllDue();
    await queue.drain();
  };
}

/** Enough to overflow three digits or ten bits. */
const ADDS = 1100;
const MAX_ADDS = 12_000;

/** Urgent jobs keep passing a routine one. That takes time, so it only goes on if their scores are about to cross. */
export const manyArrivals: Scenario = async (queue) => {
  queue.ledger.rules = [byPriority, byArrival];
  await queue.add('routine', { priority: 2 });
  await queue.add('urgent0', { priority: 1 });
  queue.trial.isHurried = true;
  queue.ruleUnderTest = 'overflow';
  let count = 0;
  const runUntil = async (total: number): Promise<number> => {
    while (count < total) {
      await queue.add(`urgent${(count += 1)}`, { priority: 1 });
      await queue.wait(1);
      await queue.expectJob();
    }
    return measureGap(queue, ['routine', `urgent${count}`]);
  };
  const [before, after] = [await runUntil(ADDS / 2), await runUntil(ADDS)];
  const crossing = ADDS + (after / (before - after)) * (ADDS / 2);
  if (crossing >= ADDS && crossing <= MAX_ADDS) await runUntil(crossing + 3);
  await queue.drain();
};

/** The difference between two jobs' scores, or NaN unless one sorted set holds both. */
function measureGap({ trial }: QueueDriver, ids: readonly [string, string]): number {
  const gaps = takeSnapshot(trial, ids).keys.map(({ members }) => {
    const [first = NaN, second = NaN] = ids.map((id) => members.find(({ job }) => job === id)?.score);
    return first - second;
  });
  return gaps.find((gap) => gap > 0) ?? NaN;
}
