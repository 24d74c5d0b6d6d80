import { textWidth } from '../../cast/index.ts';

/** Scores are printed at this size, in px. */
const SIZE = 13;

/** Writes a whole number with a space between each group of three digits. */
export const groupDigits = (score: number): string => String(score).replaceAll(/\B(?=(?:\d{3})+$)/g, ' ');

/**
 * Returns a function that writes a score in `room` px. Leading digits that all the scores share are left out if need be.
 * If the scores still do not fit, it returns undefined, because their last digits alone would misstate the order.
 */
export function createScoreFormat(scores: readonly number[], room: number): (score: number) => string | undefined {
  for (const groups of [Infinity, 2, 1]) {
    const kept = 1000 ** groups;
    const format = (score: number): string =>
      score < kept ? groupDigits(score) : `…${groupDigits(score).split(' ').slice(-groups).join(' ')}`;
    const isShared = new Set(scores.map((score) => Math.floor(score / kept))).size <= 1;
    if (isShared && scores.every((score) => textWidth(format(score), SIZE) * 0.94 <= room)) return format;
  }
  return () => undefined;
}
