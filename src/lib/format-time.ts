/** A Unix time in ms as a day in UTC: `Tue 30 Jan`. */
export function formatDay(ms: number): string {
  const [weekday, day, month] = new Date(ms).toUTCString().split(/,? /);
  return `${weekday} ${Number(day)} ${month}`;
}

/** In UTC, rounded down to the second: `21:04:59`. */
export const formatTime = (ms: number): string => new Date(ms).toISOString().slice(11, 19);

export const formatMoment = (ms: number): string => `${formatDay(ms)} ${formatTime(ms)}`;
