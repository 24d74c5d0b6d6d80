import type { QueueFacts } from './types.ts';

export type Blocker = 'paused' | 'concurrency' | 'rate-limit';

/** Whether each setting is stopping every worker, or undefined if the input doesn’t settle it. */
export function findBlockers(queue: QueueFacts): Readonly<Record<Blocker, boolean | undefined>> {
  const { pause, concurrency, rateLimit, limiter, keys } = queue;
  const { count, isExact } = keys.active;
  const hasFreeSlot = concurrency === Infinity || (isExact && count < (concurrency ?? 1));
  // Without a global limit, `max` is a worker option that Redis doesn’t store.
  const max = isManualLimit(queue) ? 0 : rateLimit?.max;
  return {
    paused: pause === undefined ? undefined : pause !== false,
    concurrency: count >= (concurrency ?? Infinity) || (hasFreeSlot ? false : undefined),
    'rate-limit': limiter === null ? false : limiter?.count && max !== undefined ? limiter.count >= max : undefined,
  };
}

export function isManualLimit({ limiter }: QueueFacts): boolean {
  return (limiter?.count ?? 0) >= Number.MAX_SAFE_INTEGER;
}
