// oxlint-disable no-await-in-loop -- each run follows from the one before it
import { HOUR, MINUTE } from '#lib/time.ts';
import type { RepeatOptions } from '#engine/queue/index.ts';
import { FIRST, slotOf } from '../shared/data/hours.ts';
import { BEGINS, type World } from '../shared/scenarios/schedule-world.ts';

/** Computes the lesson's tables of schedule limits and clock skew. */

/** Two hourly schedules, both declared at 20:45. */
export const SCHEDULES = {
  'every: 3600000': { every: HOUR },
  '0 * * * *': { pattern: '0 * * * *', tz: 'UTC' },
} as const satisfies Record<string, RepeatOptions>;

/** Options added to each schedule. */
export const LIMITS = {
  nothing: {},
  'startDate: 21:00': { startDate: FIRST },
  'endDate: 22:30': { endDate: FIRST + 1.5 * HOUR },
  'limit: 2': { limit: 2 },
} as const satisfies Record<string, Partial<RepeatOptions>>;

/** Enough runs to show the pattern. */
export const MAX_RUNS = 4;

/** The slots of a schedule's first {@link MAX_RUNS} runs, in Unix ms. Needs a fresh `world`. */
export async function runsWith({ queue, nextRun, advance }: World, repeat: RepeatOptions): Promise<number[]> {
  await queue.upsertJobScheduler('digest', repeat);
  const runs: number[] = [];
  let now = BEGINS;
  while (runs.length < MAX_RUNS) {
    const next = Math.max(await nextRun(), now);
    await advance(next - now);
    now = next;
    const { job } = await queue.moveToActive('token');
    if (!job) break;
    await queue.updateJobScheduler(job.id);
    runs.push(slotOf(job.id));
  }
  return runs;
}

/** How fast each clock is, in ms. */
interface Clocks {
  readonly name: string;
  /** The server that declares the schedule. */
  readonly server: number;
  /** The worker that takes the first run. */
  readonly worker: number;
}

export const CLOCKS: readonly Clocks[] = [
  { name: 'All clocks are correct', server: 0, worker: 0 },
  { name: 'The producer’s clock is an hour fast', server: HOUR, worker: 0 },
  { name: 'The worker’s clock is an hour fast', server: 0, worker: HOUR },
];

/** The ms between the first two runs of a one-minute schedule. Needs a fresh `world`. */
export async function pauseWith({ queue, nextRun, advance }: World, { server, worker }: Clocks): Promise<number> {
  await advance(server);
  await queue.upsertJobScheduler('digest', { every: MINUTE });
  await advance(worker - server);
  const { job } = await queue.moveToActive('token');
  await queue.updateJobScheduler(job!.id);
  await advance(-worker);
  return (await nextRun()) - BEGINS;
}
