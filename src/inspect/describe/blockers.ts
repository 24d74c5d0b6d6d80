import type { PastedQueue } from '../model/pasted-queue.ts';

export type Blocker = 'paused' | 'concurrency' | 'rate-limit';

/** Each check returns undefined if the paste does not settle it. */
const BLOCKERS: readonly (readonly [Blocker, (queue: PastedQueue) => boolean | undefined])[] = [
  ['paused', isPaused],
  ['concurrency', isAtConcurrencyLimit],
  ['rate-limit', isRateLimited],
];

/** Finds what stops workers from taking any job, and the blockers that the paste cannot rule out. */
export function findBlocker(queue: PastedQueue): {
  readonly rule: Blocker | undefined;
  readonly gaps: readonly Blocker[];
} {
  return {
    rule: BLOCKERS.find(([, check]) => check(queue))?.[0],
    gaps: BLOCKERS.filter(([, check]) => check(queue) === undefined).map(([name]) => name),
  };
}

function isPaused(queue: PastedQueue): boolean | undefined {
  if (queue.part('meta-paused')?.exists) return true;
  const flag = queue.part('meta')?.field('paused');
  // Bull and older BullMQ versions move waiting jobs to a `paused` list.
  return flag === undefined ? queue.part('paused')?.exists || undefined : flag !== null;
}

function isAtConcurrencyLimit(queue: PastedQueue): boolean | undefined {
  const limit = queue.part('meta')?.field('concurrency');
  const active = queue.part('active')?.size;
  if (limit && active !== undefined) return active >= Number(limit);
  return limit === null || active === 0 ? false : undefined;
}

function isRateLimited(queue: PastedQueue): boolean | undefined {
  const { value, timeToLive, exists } = queue.part('limiter') ?? {};
  if (exists === false || timeToLive === Infinity) return false;
  // This is the value that `queue.rateLimit()` writes.
  if (Number(value) === Number.MAX_SAFE_INTEGER) return true;
  // Without `max`, the limit is a worker option that Redis does not store.
  const max = queue.part('meta')?.field('max');
  return max && value ? Number(value) >= Number(max) : undefined;
}
