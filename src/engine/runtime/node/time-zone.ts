import { DAY } from '#lib/time.ts';

const MAX_TIME = 8.64e15;
const formats = new Map<string, Intl.DateTimeFormat>();

function zoneName(time: number, timeZone: string, timeZoneName: 'long' | 'longOffset'): string {
  const key = `${timeZoneName} ${timeZone}`;
  if (!formats.has(key)) formats.set(key, new Intl.DateTimeFormat('en-US', { timeZone, timeZoneName }));
  return formats
    .get(key)!
    .formatToParts(time)
    .find(({ type }) => type === 'timeZoneName')!.value;
}

/** How many ms a zone is ahead of UTC at a Unix time in ms. */
export function offsetAt(time: number, zone: string): number {
  if (zone === 'UTC' || !(Math.abs(time) <= MAX_TIME)) return 0;
  const name = zoneName(time, zone, 'longOffset');
  const [hours = 0, minutes = 0, seconds = 0] = name.match(/\d+/g)?.map(Number) ?? [];
  return (name.includes('+') ? 1000 : -1000) * (hours * 3600 + minutes * 60 + seconds);
}

/** Converts local time to Unix time. As in `Date`, a skipped or repeated time uses the offset before the change. */
export function fromWallTime(wall: number, zone: string): number {
  const offsets = [offsetAt(wall - DAY, zone), offsetAt(wall + DAY, zone)] as const;
  return wall - (offsets.find((offset) => offsetAt(wall - offset, zone) === offset) ?? offsets[0]);
}

/** Such as `GMT+0100 (Central European Standard Time)`. */
export function describeZone(time: number, zone: string): string {
  const offset = zoneName(time, zone, 'longOffset').slice(3, 9).replace(':', '') || '+0000';
  return `GMT${offset} (${zoneName(time, zone, 'long')})`;
}
