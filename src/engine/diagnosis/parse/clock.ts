import { monitoredAt } from '#engine/redis/index.ts';
import { parseTime } from './text.ts';

/** A log timestamp. Without a time zone it would be ambiguous. */
const LOGGED = /(\d{4}-\d\d-\d\d)[T ](\d\d:\d\d:\d\d)(?:[.,]\d+)? ?(Z|[+-]\d\d)(?::?(\d\d))?\b/;
/** The output of `date`, in any time zone. */
const DATE = /^\s*[A-Z][a-z]{2} ([A-Z][a-z]{2}) +(\d+) (\d\d:\d\d:\d\d(?: [AP]M)?) (\S+) (\d{4})\s*$/;

export const isDate = (line: string): boolean => DATE.test(line);

/** Returns the last time printed by MONITOR or `date`, in Unix ms. */
export function findClock(lines: readonly string[]): number | undefined {
  for (let at = lines.length - 1; at >= 0; at -= 1) {
    const time = monitoredAt(lines[at]!) ?? parseDate(lines[at]!);
    if (time !== undefined) return time;
  }
  return undefined;
}

function parseDate(line: string): number | undefined {
  const [, month, day, time, zone, year] = DATE.exec(line) ?? [];
  return zone === 'UTC' || zone === 'GMT' ? parseTime(`${month} ${day}, ${year} ${time} UTC`) : undefined;
}

/** Returns the time in a log line's prefix, in Unix ms. */
export function parseLogTime(before: string): number | undefined {
  const [, day, time, zone, minutes = '00'] = LOGGED.exec(before) ?? [];
  return (day && Date.parse(`${day}T${time}${zone === 'Z' ? zone : `${zone}:${minutes}`}`)) || undefined;
}
