import { fireTime } from './scores.ts';

/** A set of the queue whose scores hold two numbers: when a job is due and its place there, or its tier and its arrival. */
export type PackedSet = 'delayed' | 'prioritized';

/** What the 53 bits of a score hold, from the highest down. */
export const SCORE_FIELDS: Readonly<Record<PackedSet, readonly { readonly name: string; readonly bits: number }[]>> = {
  delayed: [
    { name: 'milliseconds', bits: 41 },
    { name: 'discriminator', bits: 12 },
  ],
  prioritized: [
    { name: 'priority', bits: 21 },
    { name: 'arrival', bits: 32 },
  ],
};

export type TimeUnit = 'seconds' | 'milliseconds' | 'microseconds' | 'nanoseconds';

/** What scores stand for: what the queue packs, a plain Unix time, or nothing but a number. */
export type ScoreMeaning = PackedSet | TimeUnit | 'number';

/** Those that are a time. */
export type TimeMeaning = Exclude<ScoreMeaning, 'prioritized' | 'number'>;

/** 2001-09-09 and 2100-01-01: a number that is a time between them is believed to be one. In ms. */
const EARLIEST = 1_000_000_000_000;
const LATEST = 4_102_444_800_000;
/** More adds than a counter is likely to have seen; the low 32 bits of a time in ms mostly lie above. */
export const MANY_ADDS = 2 ** 28;

/** The unit in which a score is a Unix time as it stands, not shifted by twelve bits; undefined when it is none. */
export function plainTime(score: number): 'seconds' | 'milliseconds' | undefined {
  if (isBelievable(score)) return 'milliseconds';
  return isBelievable(score * 1000) ? 'seconds' : undefined;
}

/** Whether a Unix time in ms is one that somebody may have meant: after 2001, and before 2100. */
export function isBelievable(ms: number): boolean {
  return ms >= EARLIEST && ms < LATEST;
}

/** Whether scores of this meaning are times. */
export function isTime(meaning: ScoreMeaning): meaning is TimeMeaning {
  return meaning !== 'prioritized' && meaning !== 'number';
}

/** The time that a score stands for, in whole Unix ms. */
export function timeOf(score: number, meaning: TimeMeaning): number {
  if (meaning === 'delayed') return fireTime(score);
  if (meaning === 'seconds') return Math.floor(score * 1000);
  return Math.floor(score / { milliseconds: 1, microseconds: 1e3, nanoseconds: 1e6 }[meaning]);
}
