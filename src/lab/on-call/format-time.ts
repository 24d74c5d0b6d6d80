/** A Unix time in ms as a day in UTC: `Tue 30 Jan`. */
export function formatDay(ms: number): string {
  const [weekday, day, month] = new Date(ms).toUTCString().split(/,? /);
  return `${weekday} ${Number(day)} ${month}`;
}

/** In UTC, rounded down to the second: `21:04:59`. */
export const formatTime = (ms: number): string => new Date(ms).toISOString().slice(11, 19);

export const formatMoment = (ms: number): string => `${formatDay(ms)} ${formatTime(ms)}`;

const UNITS = [
  ['h', 3600, Infinity],
  ['min', 60, 60],
  ['s', 1, 60],
] as const;

/** To the nearest second: `1 h 2 min`. */
export function formatSpan(ms: number): string {
  if (ms < 1000) return `${ms} ms`;
  const seconds = Math.round(ms / 1000);
  return UNITS.flatMap(([unit, size, limit]) => {
    const amount = Math.floor(seconds / size) % limit;
    return amount === 0 ? [] : [`${amount} ${unit}`];
  }).join(' ');
}
