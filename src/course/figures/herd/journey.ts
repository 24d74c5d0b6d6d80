import type { Journey } from './service.ts';

/** How much of a backoff a job spends being thrown back from the service. */
const REBOUND = 0.25;

export interface Progress {
  readonly status: 'waiting' | 'failed' | 'served';
  /** From 0 at the start of the lane to 1 at the service. */
  readonly share: number;
}

/** Where a job is at a time, in ms after the first failure. */
export function progressOf({ arrivals, isServed }: Journey, time: number): Progress {
  const retry = arrivals.findIndex((at) => at > time);
  if (retry === -1) return { status: isServed ? 'served' : 'failed', share: 1 };
  const from = arrivals[retry - 1] ?? 0;
  const waited = time > from ? (time - from) / (arrivals[retry]! - from) : 0;
  if (retry === 0) return { status: 'waiting', share: waited };
  return waited < REBOUND
    ? { status: 'failed', share: 1 - waited / REBOUND }
    : { status: 'waiting', share: (waited - REBOUND) / (1 - REBOUND) };
}
