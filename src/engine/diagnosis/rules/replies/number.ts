import {
  isBelievable,
  MAX_PRIORITY,
  meaningOf,
  timeOf,
  unpackPrioritized,
  type ScoreMeaning,
} from '#engine/queue/index.ts';
import type { PasteFacts } from '../../facts/subject.ts';
import { formatUtc, fromNow } from '../../format.ts';
import { LESSONS } from '../../lessons.ts';
import type { Finding } from '../finding.ts';

/** One interpretation of a number pasted on its own. */
export interface NumberReading {
  readonly meaning: ScoreMeaning;
  /** Unix time in ms, or undefined for a priority. */
  readonly at: number | undefined;
}

const TIMES = ['delayed', 'milliseconds', 'seconds', 'microseconds', 'nanoseconds'] as const;

/** Lists the readings that give a plausible date or priority, most likely first. `now` is in Unix ms. */
export function readingsOf(number: number, now: number): readonly NumberReading[] {
  const times = TIMES.map((meaning) => ({ meaning, at: timeOf(number, meaning) }))
    .filter(({ at }) => isBelievable(at))
    .toSorted((a, b) => Math.abs(a.at - now) - Math.abs(b.at - now));
  const { tier } = unpackPrioritized(number);
  const isPriority = Number.isInteger(number) && tier >= 1 && tier <= MAX_PRIORITY;
  const asPriority = isPriority ? [{ meaning: 'prioritized' as const, at: undefined }] : [];
  const isLikelyPriority = meaningOf(number) === 'prioritized';
  return isLikelyPriority ? [...asPriority, ...times] : [...times, ...asPriority];
}

export const MEANINGS: Readonly<Record<ScoreMeaning, string>> = {
  delayed: 'a delayed job’s score',
  prioritized: 'a prioritized job’s score',
  seconds: 'a Unix time in seconds',
  milliseconds: 'a Unix time in milliseconds',
  microseconds: 'a Unix time in microseconds',
  nanoseconds: 'a Unix time in nanoseconds',
  number: 'a number',
};

/** States the most likely reading in a sentence. */
export function describeNumber(number: number, now: number): string {
  const readings = readingsOf(number, now);
  const [best] = readings;
  if (!best) return `${number} doesn’t look like a timestamp or a BullMQ score.`;
  if (meaningOf(number) === 'number')
    return `${number} doesn’t look like a timestamp. If it is ${MEANINGS[best.meaning]}, it means ${describeReading(number, best, now)}.`;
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
