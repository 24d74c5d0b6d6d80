import { fireTime } from '#engine/queue/index.ts';
import type { Job, ObservedQueue, QueueFacts } from './types.ts';

export function isObserved(queue: QueueFacts | undefined): queue is ObservedQueue {
  return queue?.activity !== undefined;
}

/** The known jobs in `wait`, `paused` and `prioritized`. */
export function readyJobs({ keys }: Pick<QueueFacts, 'keys'>): Job[] {
  return [...keys.wait.jobs, ...keys.paused.jobs, ...keys.prioritized.jobs];
}

/** The known jobs that are ready, delayed or active. */
export function pendingJobs({ keys }: Pick<QueueFacts, 'keys'>): Job[] {
  return [...readyJobs({ keys }), ...keys.delayed.jobs, ...keys.active.jobs];
}

/** The pending jobs that have no hash, apart from those that the scheduler rules report. */
export function lostJobs(queue: QueueFacts): Job[] {
  const scheduled = new Set(queue.schedulers.map(({ id, score }) => `repeat:${id}:${score}`));
  return pendingJobs(queue).filter(({ id, missing }) => missing && !scheduled.has(id));
}

/** The due time of a job in `delayed`, in Unix ms, or NaN if its score is unknown. */
export function dueTime({ score = Number.NaN }: Job): number {
  return fireTime(score);
}

export function isLocked({ lockTtl = -2 }: Job): boolean {
  return lockTtl !== -2;
}

/** The latest of the known times, or -Infinity. */
export function latest(times: readonly (number | undefined)[]): number {
  return Math.max(...times.filter((time) => time !== undefined));
}
