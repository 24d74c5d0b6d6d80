import { addDelayed, fireTime, queueKeys } from '#engine/queue/index.ts';
import { scoredMembers, type Send } from '#engine/redis/index.ts';

const SCRATCH = queueKeys('plain-adds');

/**
 * Adds a plain delayed job for each slot to a scratch queue, which is then deleted.
 * @returns the due times of the jobs that the queue held, in Unix ms
 */
export function plainAdds(run: Send, slots: readonly number[]): number[] {
  for (const due of slots) addDelayed(run, SCRATCH, { id: String(Number(run('INCR', SCRATCH.id))), due });
  const jobs = scoredMembers(run('ZRANGE', SCRATCH.delayed, 0, -1, 'WITHSCORES'));
  run('DEL', SCRATCH.delayed, SCRATCH.id);
  return jobs.map(({ score }) => fireTime(score));
}
