import type { Condition } from './conditions.ts';
import type { Reason } from './wait.ts';

/** How things stood on a queue at one moment. */
export interface Moment {
  readonly conditions: readonly Condition[];
  /** The number of jobs in the active list, including those of processes that have died. */
  readonly activeCount: number;
  /** The number of slots in use in each process. */
  readonly held: ReadonlyMap<string, number>;
}

const FAULTS = new Set<Condition['kind']>(['frozen', 'disconnected', 'clock-behind']);

/** Why no worker took a job that was ready. Of several true reasons, it gives the one that would have to go first. */
export function findReason({ conditions, activeCount, held }: Moment): Reason {
  function find(kinds: readonly Reason['cause'][], among?: readonly Condition[]): Reason | undefined {
    const matches = conditions.filter(
      ({ kind, process }) => kinds.some((k) => k === kind) && (among?.some((w) => w.process === process) ?? true),
    );
    const latest = matches.toSorted((a, b) => a.from - b.from).at(-1);
    return latest && latest.kind !== 'worker' ? { cause: latest.kind, process: latest.process } : undefined;
  }

  const paused = find(['queue-paused']);
  if (paused) return paused;

  const workers = conditions.filter(({ kind }) => kind === 'worker');
  const available = workers.filter(
    (worker) => !conditions.some(({ kind, process }) => process === worker.process && FAULTS.has(kind)),
  );
  if (available.length === 0) {
    return (
      find(['frozen', 'disconnected', 'clock-behind'], workers) ??
      find(['worker-paused', 'worker-not-started']) ??
      find(['worker-closed', 'process-ended']) ?? { cause: 'no-worker' }
    );
  }

  const rateLimit = find(['manual-rate-limit', 'limiter']);
  if (rateLimit) return rateLimit;
  const limit = conditions.find(({ kind }) => kind === 'global-concurrency')?.limit;
  if (limit !== undefined && activeCount >= limit) return { cause: 'global-concurrency', limit };

  const free = available.filter(({ process = '' }) => {
    return (held.get(process) ?? 0) < countSlots(available.filter((worker) => worker.process === process));
  });
  if (free.length > 0) {
    return (
      find(['event-loop-blocked'], free) ??
      find(['reconnecting'], free) ??
      find(['worker-rate-limited', 'worker-asleep'], free) ?? { cause: 'unknown' }
    );
  }
  const isKnown = available.every((worker) => worker.limit !== undefined);
  return { cause: 'slots-held', limit: isKnown ? countSlots(available) : undefined };
}

/** A program that fetches jobs itself is taken to be busy while it holds one. */
function countSlots(workers: readonly Condition[]): number {
  return workers.reduce((sum, { limit = 1 }) => sum + limit, 0);
}
