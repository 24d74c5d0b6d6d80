import { group } from 'd3-array';
import { DAY, SECOND } from '#lib/time.ts';
import type { Scheduler } from './types.ts';

const TIMESTAMP = /\d{4}-\d\d-\d\d(?:[T ][\d:.-]+Z?)?|\d+/g;
/** An older “time” is more likely to be a tenant’s number. */
const MAX_AGE = 5 * 365 * DAY;

/** Finds the first group of schedulers that have the same schedule, and ids that differ only by a timestamp. */
export function findCopies(schedulers: readonly Scheduler[], now: number): Scheduler[] | undefined {
  const isRecent = (time: number): boolean => now - MAX_AGE < time && time < now + DAY;
  const isTimestamp = (text: string): boolean =>
    [Number(text), Number(text) * SECOND, text.includes('-') ? Date.parse(text.slice(0, 10)) : 0].some(isRecent);
  const groups = group(schedulers, ({ id, every, score }) =>
    JSON.stringify([id.replace(TIMESTAMP, (text) => (isTimestamp(text) ? '\0' : text)), every ?? score]),
  );
  return [...groups.values()].find(({ length }) => length > 1);
}
