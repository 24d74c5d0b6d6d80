import { HOUR, MINUTE } from '#lib/time.ts';
import type { RepeatOptions } from '#engine/queue/index.ts';
import { FIRST } from '../shared/data/hours.ts';
import { BEGINS, type World } from '../shared/scenarios/schedule-world.ts';

/** Computes the lesson's upsert tables with the real scripts. */

const hourly = { every: HOUR, startDate: FIRST };
const cron = (minute: number): RepeatOptions => ({ pattern: `${minute} * * * *`, tz: 'UTC' });

/** Two ways to run on the hour from 21:00. */
export const SCHEDULES = { every: hourly, cron: cron(0) } as const;

/** Takes the next job and schedules its successor. */
async function take({ queue }: World): Promise<void> {
  const { job } = await queue.moveToActive('token');
  if (job) await queue.updateJobScheduler(job.id);
}

async function fail(world: World): Promise<void> {
  await take(world);
  await world.queue.fail(NINE, 'token', { message: 'bounced' });
}

/** Promotes the digest to `wait`, behind another job. */
async function letWait(world: World): Promise<void> {
  await world.queue.add('send');
  await world.queue.moveToActive('token');
}

/** The 21:00 job. */
const NINE = `repeat:digest:${FIRST}`;

interface Situation {
  /** The state of the 21:00 job when the server boots. */
  readonly name: string;
  /** The boot time, in ms after 21:00. */
  readonly at: number;
  readonly attempts?: number;
  readonly arrange?: (world: World) => Promise<void>;
}

export const SITUATIONS: readonly Situation[] = [
  { name: 'delayed', at: -5 * MINUTE },
  { name: 'due, but not yet promoted', at: MINUTE },
  { name: 'waiting for a worker', at: MINUTE, arrange: letWait },
  { name: 'running', at: MINUTE, arrange: take },
  { name: 'waiting for its retry', at: MINUTE, attempts: 2, arrange: fail },
  { name: 'failed', at: MINUTE, attempts: 1, arrange: fail },
  {
    name: 'waiting, and the queue is paused',
    at: MINUTE,
    async arrange(world) {
      await letWait(world);
      await world.queue.pause();
    },
  },
];

export interface Outcome {
  /** What happened to the 21:00 job. */
  readonly job: 'kept' | 'recreated' | 'deleted';
  /** When the schedule runs next, in Unix ms. */
  readonly next: number;
}

/** Boots a second server with the same schedule. Needs a fresh `world`. */
export async function bootAgain(
  world: World,
  repeat: RepeatOptions,
  { at, attempts = 1, arrange }: Situation,
): Promise<Outcome> {
  const { queue } = world;
  const declare = () => queue.upsertJobScheduler('digest', repeat, { opts: { attempts, backoff: HOUR } });
  await declare();
  await world.advance(FIRST + at - BEGINS);
  await arrange?.(world);
  const before = await queue.getJob(NINE);
  await world.advance(1000);
  await declare();
  const after = await queue.getJob(NINE);
  const isSame = before!.timestamp === after?.timestamp;
  return { job: isSame ? 'kept' : after ? 'recreated' : 'deleted', next: await world.nextRun() };
}

interface Change {
  readonly from: string;
  readonly to: string;
  /** The old and new schedules. */
  readonly repeats: readonly [RepeatOptions, RepeatOptions];
}

export const CHANGES: readonly Change[] = [
  { from: 'every 60 min', to: 'every 60 min, with new data', repeats: [hourly, hourly] },
  { from: 'every 60 min', to: 'every 90 min', repeats: [hourly, { every: 1.5 * HOUR }] },
  { from: 'every 60 min', to: '30 * * * *', repeats: [hourly, cron(30)] },
  { from: '0 * * * *', to: '30 * * * *', repeats: [cron(0), cron(30)] },
  { from: '0 * * * *', to: 'every 60 min', repeats: [cron(0), { every: HOUR }] },
];

/** The deploy time, in Unix ms: between the 21:00 and 22:00 runs. */
const DEPLOYED = FIRST + 20 * MINUTE;

/** Boots a server with a changed schedule and returns the next run, in Unix ms. Needs a fresh `world`. */
export async function bootChanged(world: World, { repeats: [before, after] }: Change): Promise<number> {
  const { queue } = world;
  await queue.upsertJobScheduler('digest', before);
  await world.advance(FIRST - BEGINS);
  await take(world);
  await world.advance(DEPLOYED - FIRST);
  await queue.upsertJobScheduler('digest', after, { data: { changed: true } });
  return world.nextRun();
}
