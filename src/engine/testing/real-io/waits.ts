/** The real operations that are in progress. */
import { findActiveJobs, type Job } from './active-jobs.ts';

export interface Operation {
  /** Completes the phrase "waiting for". */
  readonly what: string;
  readonly isOver: () => boolean;
  /** Whether it holds the clock at present. By default, it does until it is over. */
  readonly holdsClock?: (wait: Wait) => boolean;
}

export interface Wait extends Operation {
  /** The jobs that were active when it began. */
  readonly jobs: readonly Job[];
  readonly beganInAdvance: boolean;
  /** How long it has held the clock, in real ms. */
  held: number;
  hasTimedOut: boolean;
}

/** Finished waits are dropped after this many new ones, in case the test never calls `advance()`. */
const PRUNE_EVERY = 1000;

const waits = new Map<unknown, Wait>();
let count = 0;
let runningAdvances = 0;

export const isAdvancing = (): boolean => runningAdvances > 0;
export const countAdvance = (change: 1 | -1): void => void (runningAdvances += change);
export const hasActiveJob = ({ jobs }: Wait): boolean => jobs.some((job) => job.isActive());
export const hasWait = (key: unknown): boolean => waits.has(key);
export const endWait = (key: unknown): void => void waits.delete(key);
export const clearWaits = (): void => waits.clear();

/** Replaces any wait that has the same key. */
export function beginWait(key: unknown, operation: Operation): Wait {
  const wait = { ...operation, jobs: findActiveJobs(), beganInAdvance: isAdvancing(), held: 0, hasTimedOut: false };
  waits.set(key, wait);
  count += 1;
  // Node may still be constructing the object that a wait looks at.
  if (count % PRUNE_EVERY === 0) process.nextTick(findWaits);
  return wait;
}

/** Returns the waits that hold the clock, and drops those that are over. */
export function findWaits(): Wait[] {
  for (const [key, wait] of waits) if (wait.isOver()) waits.delete(key);
  return [...waits.values()].filter((wait) => !wait.hasTimedOut && (wait.holdsClock?.(wait) ?? true));
}
