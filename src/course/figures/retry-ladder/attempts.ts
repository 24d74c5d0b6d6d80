import { backoffDelay, type Backoff } from '#engine/queue/index.ts';

/** The job that fails. */
export const UNLUCKY = 'invoice';
/** Includes the first run. */
export const ATTEMPTS = 3;

export const BACKOFFS = {
  none: undefined,
  fixed: { type: 'fixed', delay: 1000 },
  exponential: { type: 'exponential', delay: 1000 },
} as const satisfies Record<string, Backoff | undefined>;
export type BackoffName = keyof typeof BACKOFFS;
export const NAMES = Object.keys(BACKOFFS) as BackoffName[];
export const LABELS = { none: 'No backoff', fixed: 'Fixed backoff', exponential: 'Exponential backoff' } as const;

/** How long the job waits after a failed attempt, in ms; undefined when that was the last. */
export function delayAfter(attempt: number, backoff: BackoffName): number | undefined {
  if (attempt >= ATTEMPTS) return undefined;
  const policy = BACKOFFS[backoff];
  return policy ? backoffDelay(policy, attempt, { random: () => 0 }) : 0;
}

/** When each attempt runs, in ms after the first, until one succeeds or none is left. */
export function attemptTimes(backoff: BackoffName, outage: number): number[] {
  const times = [0];
  while (times.length < ATTEMPTS && times.at(-1)! < outage)
    times.push(times.at(-1)! + delayAfter(times.length, backoff)!);
  return times;
}

export const lastAttempt = (backoff: BackoffName, outage: number): number => attemptTimes(backoff, outage).at(-1)!;
