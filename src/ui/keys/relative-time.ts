import { formatDuration } from '#lib/time.ts';

/** A duration with only its largest unit, so that it fits on a card. */
export function shortDuration(ms: number): string {
  return formatDuration(Math.max(0, Math.round(ms)), 'coarse')
    .split(' ', 2)
    .join(' ')
    .replace(/(?:\.\d)? years/, ' y');
}

/** `due in 5 min` or `3 s late`. Both times are in Unix ms. */
export function labelDueTime(time: number, now: number): string {
  if (!Number.isFinite(time)) return 'no due time';
  return time > now ? `due in ${shortDuration(time - now)}` : `${shortDuration(now - time)} late`;
}
