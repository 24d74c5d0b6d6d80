import { formatDuration, MINUTE } from '#lib/time.ts';

/** Formats a duration in ms without a fraction of a minute or more: `1.5 s`, but `1 min 25 s`. */
export const formatWait = (ms: number): string => formatDuration(ms, ms < MINUTE ? 'rough' : 'coarse');
