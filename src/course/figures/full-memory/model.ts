/**
 * A model of `maxmemory`: all jobs are the same size, other keys take no space, and LRU is exact.
 * tests/conformance/production/memory.test.ts confirms each outcome on a real server.
 */

/** In jobs. */
export const CAPACITY = 16;
export const POLICIES = ['noeviction', 'allkeys-lru', 'volatile-lru'] as const;
export type Policy = (typeof POLICIES)[number];

export interface Memory {
  readonly policy: Policy;
  /** The jobs that still have a hash, least recently used first. */
  readonly stored: readonly string[];
  /** The keys that have a TTL. */
  readonly locks: readonly string[];
}

/** Whether Redis accepts one more job, and which keys it evicts while trying to make room. */
export function admit({ policy, stored, locks }: Memory): { isAccepted: boolean; evicted: readonly string[] } {
  if (stored.length < CAPACITY) return { isAccepted: true, evicted: [] };
  if (policy === 'allkeys-lru') return { isAccepted: true, evicted: stored.slice(0, 1) };
  return { isAccepted: false, evicted: policy === 'volatile-lru' ? locks : [] };
}
