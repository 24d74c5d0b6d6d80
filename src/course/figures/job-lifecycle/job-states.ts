import { MAIL } from '#engine/queue/index.ts';
import type { Send } from '#engine/redis/index.ts';

export const JOB_STATES = ['delayed', 'wait', 'prioritized', 'active', 'completed', 'failed'] as const;

export type JobState = (typeof JOB_STATES)[number];

/** Whether the state's key is a list. The others are sorted sets. */
export function isList(state: JobState): boolean {
  return state === 'wait' || state === 'active';
}

export function isFinished(state: JobState): boolean {
  return state === 'completed' || state === 'failed';
}

/** The state whose key holds the job's id, if any. */
export function findJob(send: Send, id: string): JobState | undefined {
  return JOB_STATES.find((state) =>
    (send(isList(state) ? 'LRANGE' : 'ZRANGE', MAIL[state], 0, -1) as string[]).includes(id),
  );
}
