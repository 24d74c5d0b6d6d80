import { MINUTE } from '#lib/time.ts';
import { loadScripts, MAIL, nextSlot, Queue, SCRIPT_NAMES } from '#engine/queue/index.ts';
import { Scripting } from '#engine/lua/index.ts';
import { Redis } from '#engine/redis/index.ts';
import { FIRST } from '../data/hours.ts';

type Calls = 'add' | 'fail' | 'getJob' | 'moveToActive' | 'pause' | 'updateJobScheduler' | 'upsertJobScheduler';

/** A queue and its clock. Lesson tables use the simulator; tests also use BullMQ on a real server. */
export interface World {
  readonly queue: {
    readonly [Name in Calls]: (
      ...args: Parameters<Queue[Name]>
    ) => ReturnType<Queue[Name]> | Promise<ReturnType<Queue[Name]>>;
  };
  /** The next run of `digest`, in Unix ms. */
  readonly nextRun: () => number | Promise<number>;
  /** Moves the clock by `ms`, which may be negative. */
  readonly advance: (ms: number) => void | Promise<void>;
}

/** The initial time, in Unix ms. */
export const BEGINS = FIRST - 15 * MINUTE;

export async function simulatedWorld(): Promise<World> {
  let now = BEGINS;
  const redis = new Redis({ now: () => now, commands: new Scripting().commands });
  return {
    queue: new Queue(redis, 'mail', {
      scripts: await loadScripts(...SCRIPT_NAMES),
      now: () => now,
      nextSlot,
    }),
    nextRun: () => Number(redis.call('ZSCORE', MAIL.repeat, 'digest')),
    advance(ms) {
      now += ms;
    },
  };
}
