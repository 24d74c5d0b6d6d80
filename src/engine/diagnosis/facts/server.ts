import type { ServerFacts } from '../parse/messages/server-facts.ts';

/** The share of `maxmemory` in use. It is 0 if there is no limit, and undefined if that is unknown. */
export function memoryUse({
  used_memory: used,
  mem_not_counted_for_evict: exempt = 0,
  maxmemory: limit,
}: ServerFacts): number | undefined {
  return limit === 0 ? 0 : limit && used && (used - exempt) / limit;
}
