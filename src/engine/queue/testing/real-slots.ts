import { Queue, Worker, type RepeatOptions } from 'bullmq';
import { vi } from 'vitest';
import type { RealRedis } from '#tests/helpers/real-redis.ts';

interface Plan {
  /** When the scheduler is added, in Unix ms. */
  readonly from: number;
  /** How many runs there are. */
  readonly runs: number;
  /** How long after its slot each run is taken, in ms. Left out: not at all. */
  readonly lateness?: (run: number, slot: number) => number;
}

/**
 * Lets bullmq's own client add a scheduler on the real server, and bullmq's own worker take its jobs, by a clock that the
 * test sets.
 * @returns the slots of the runs, in Unix ms
 */
export async function realSlots(
  { queueOptions }: RealRedis,
  repeat: Omit<RepeatOptions, 'key'>,
  { from, runs, lateness = () => 0 }: Plan,
): Promise<number[]> {
  const queue = new Queue('slots', queueOptions);
  const worker = new Worker('slots', null, { ...queueOptions, autorun: false });
  vi.useFakeTimers({ toFake: ['Date'], now: from });
  try {
    await queue.upsertJobScheduler('digest', repeat);
    const slots: number[] = [];
    while (slots.length < runs) {
      const { next } = (await queue.getJobScheduler('digest'))!;
      vi.setSystemTime(Math.max(next! + lateness(slots.length, next!), Date.now()));
      const job = await worker.getNextJob('token', { block: false });
      slots.push(Number(job!.id!.split(':').at(-1)));
    }
    return slots;
  } finally {
    vi.useRealTimers();
    await worker.close();
    await queue.obliterate({ force: true });
    await queue.close();
  }
}
