import {
  fireTime,
  isBelievable,
  MANY_ADDS,
  MAX_PRIORITY,
  meaningOf,
  unpackPrioritized,
  type ScoreMeaning,
} from '#engine/queue/index.ts';
import type { PasteFacts } from '../../facts/subject.ts';
import { formatUtc, fromNow } from '../../format.ts';
import { LESSONS } from '../../lessons.ts';
import type { Finding } from '../finding.ts';

/** One interpretation of a number pasted on its own. */
export interface NumberReading {
  readonly meaning: ScoreMeaning | 'microseconds';
  /** Unix time in ms, or undefined for a priority. */
  readonly at: number | undefined;
}

const TIMES = {
  delayed: fireTime,
  milliseconds: Math.floor,
  seconds: (number: number) => Math.floor(number * 1000),
  microseconds: (number: number) => Math.floor(number / 1000),
} as const;

/** Lists the readings that give a plausible date or priority, most likely first. `now` is in Unix ms. */
export function readingsOf(number: number, now: number): readonly NumberReading[] {
  const times = Object.entries(TIMES)
    .map(([meaning, timeOf]) => ({ meaning: meaning as keyof typeof TIMES, at: timeOf(number) }))
    .filter(({ at }) => isBelievable(at))
    .toSorted((a, b) => Math.abs(a.at - now) - Math.abs(b.at - now));
  const { tier, arrival } = unpackPrioritized(number);
  const isPriority = Number.isInteger(number) && tier >= 1 && tier <= MAX_PRIORITY;
  const asPriority = isPriority ? [{ meaning: 'prioritized' as const, at: undefined }] : [];
  const isLikelyPriority = arrival < MANY_ADDS && meaningOf(number) === 'prioritized';
  return isLikelyPriority ? [...asPriority, ...times] : [...times, ...asPriority];
}

export const MEANINGS: Readonly<Record<ScoreMeaning | 'microseconds', string>> = {
  delayed: 'a delayed job’s score',
  prioritized: 'a prioritized job’s score',
  seconds: 'a Unix time in seconds',
  milliseconds: 'a Unix time in milliseconds',
  microseconds: 'a Unix time in microseconds',
  number: 'a number',
};

/** States the most likely reading in a sentence. */
export function describeNumber(number: number, now: number): string {
  const readings = readingsOf(number, now);
  const [best] = readings;
  if (!best) return `${number} doesn’t look like a timestamp or a BullMQ score.`;
  const likely = readings.length > 1 ? 'most likely ' : '';
  return `${number} is ${likely}${MEANINGS[best.meaning]}: ${describeReading(number, best, now)}.`;
}

/** `2024-01-30T21:01:00.000Z, 5 min ago`, or `priority 1, arrival number 17`. */
export function describeReading(number: number, { at }: NumberReading, now: number): string {
  if (at !== undefined) return `${formatUtc(at)}, ${fromNow(at - now)}`;
  const { tier, arrival } = unpackPrioritized(number);
  return `priority ${tier}, arrival number ${arrival}`;
}

export function describeNumbers({ numbers, now }: PasteFacts): Finding[] {
  return numbers.map((number) => ({
    severity: 'note',
    title: describeNumber(number, now),
    lesson: readingsOf(number, now)[0]?.meaning === 'prioritized' ? LESSONS.priorityScore : LESSONS.dueTime,
  }));
}
