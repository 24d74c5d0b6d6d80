import { HOUR } from '#lib/time.ts';
import { type Change } from './berlin.ts';

export const PATTERNS = { digest: '0 9 * * *', backup: '30 2 * * *' } as const;
/** The interval of `report`, in ms. */
export const EVERY = 24 * HOUR;

/** The time zones in which patterns can be evaluated. */
export const ZONES = { berlin: 'Europe/Berlin', utc: 'UTC' } as const;
export type Zone = keyof typeof ZONES;

/** Each pattern's slots within three days of a DST change, in Unix ms. */
export type CronSlots = Readonly<
  Record<Change, Readonly<Record<Zone, Readonly<Record<keyof typeof PATTERNS, readonly number[]>>>>>
>;
