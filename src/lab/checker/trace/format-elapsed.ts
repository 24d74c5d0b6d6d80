import { duration, roughly } from '#ui/words.ts';

/** Exact below an hour, because a millisecond can be the point. @param ms a span of virtual time */
export function formatElapsed(ms: number): string {
  if (ms === 0) return '0 s';
  return ms < 3_600_000 ? duration(Math.round(ms)) : roughly(ms);
}
