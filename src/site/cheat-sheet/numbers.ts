/** The cheat sheet's limits and worked examples, computed by the code that is tested against BullMQ. */
import {
  backoffDelay,
  delayedScore,
  fireTime,
  MAX_PRIORITY,
  MAX_PROMOTED,
  prioritizedScore,
  SCORES_PER_MS,
  SCORES_PER_TIER,
} from '#engine/queue/index.ts';

const MAX_EXACT = Number.MAX_SAFE_INTEGER + 1;

const grouped = (value: number): string => value.toLocaleString('en-GB');

export const LIMITS = {
  exactScore: grouped(MAX_EXACT),
  priority: grouped(MAX_PRIORITY),
  arrivals: grouped(SCORES_PER_TIER),
  jobsPerMs: grouped(SCORES_PER_MS),
  jobsPerSweep: grouped(MAX_PROMOTED),
  exactUntil: new Date(fireTime(MAX_EXACT)).toLocaleDateString('en-GB', { dateStyle: 'long', timeZone: 'UTC' }),
};

export function delayedExample(due: number): string {
  return `The first job due at ${due} scores ${delayedScore(due, undefined)}.`;
}

export function priorityExample(priority: number, arrival: number): string {
  return `Priority ${priority} with arrival number ${arrival} scores ${prioritizedScore(priority, arrival)}.`;
}

/** The shortest possible wait after a failure, in ms. */
function shortestWait(delay: number, failures: number, jitter = 0): number {
  return backoffDelay({ type: 'exponential', delay, jitter }, failures, { random: () => 0 });
}

export function backoffExample(delay: number): string {
  const waits = [1, 2, 3, 4].map((failures) => `${shortestWait(delay, failures) / 1000}\u00A0s`);
  return `A delay of ${delay} gives waits of ${waits.join(', ')} and so on.`;
}

export function jitterExample(wait: number, jitter: number): string {
  return `A jitter of ${jitter} turns ${wait / 1000}\u00A0s into ${shortestWait(wait, 1, jitter) / 1000}–${wait / 1000}\u00A0s.`;
}
