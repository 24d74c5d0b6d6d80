/** Moves a fake clock through a day while a real worker runs. Hours count from midnight, and may be fractions. */
import type { Queue } from 'bullmq';
import { vi } from 'vitest';
import { HOUR } from '#lib/time.ts';
import { until } from '../../helpers/deployment.ts';
import { at } from './mixed-queue.ts';

export const timeAt = (hour: number): number => at('00:00') + hour * HOUR;
export const currentHour = (): number => (Date.now() - at('00:00')) / HOUR;

/**
 * Advances the clock half an hour at a time, and waits after each step until the queue is idle.
 * @param countStuckJobs how many active jobs not to wait for
 */
export async function advanceToHour(queue: Queue, end: number, countStuckJobs = (): number => 0): Promise<void> {
  for (let hour = currentHour(); hour <= end; hour += 0.5) {
    vi.setSystemTime(timeAt(hour));
    // The worker sleeps in real time, so an ordinary job has to wake it.
    const { id } = await queue.add('wake-up', {});
    await until(async () => (await queue.getJobState(id!)) === 'completed');
    await until(async () => (await queue.getJobCountByTypes('waiting', 'active')) === countStuckJobs());
  }
}
