import { numberIn } from './text.ts';
import { isWord, type Value } from './value.ts';

/** 2001-09-09 in Unix seconds. Times and packed priorities are larger, and counter ids are smaller. */
export const MIN_LARGE_SCORE = 1e9;

export const scoreOf = (value: Value | undefined): number | undefined =>
  isWord(value) ? numberIn(value.bytes) : undefined;

export const isNumeric = (value: Value | undefined): boolean => scoreOf(value) !== undefined;

/** Whether the word is large enough to be a time or a packed priority. */
export const isLarge = (word: Value | undefined): boolean => (scoreOf(word) ?? 0) >= MIN_LARGE_SCORE;
