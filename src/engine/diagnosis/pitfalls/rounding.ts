import { formatScore } from '#engine/redis/index.ts';
import type { Pitfall } from './pitfall.ts';
import { scoreArguments } from './score-arguments.ts';

const DECIMAL = /^([+-]?)(?=\.?\d)(\d{0,60})(?:\.(\d{0,60}))?(?:e([+-]?\d\d?))?$/i;
/** Enough decimal places to hold anything that {@link DECIMAL} matches. */
const PLACES = 160;
/** A double keeps any number with up to this many digits. */
const SAFE_DIGITS = 15;

/** Reads a decimal number exactly, scaled up to an integer. */
function exactValue(text: string): bigint | undefined {
  const [, sign, whole = '', fraction = '', exponent = '0'] = DECIMAL.exec(text) ?? [];
  if (sign === undefined) return undefined;
  return BigInt(sign + whole + fraction) * 10n ** BigInt(PLACES + Number(exponent) - fraction.length);
}

/** Whether a score loses any of the digits that were typed. `0.1` doesn’t, because it reads back as `0.1`. */
export function isRounded(typed: string): boolean {
  if (typed.length <= SAFE_DIGITS || !DECIMAL.test(typed)) return false;
  const score = Number(typed);
  const digits = typed.replace(/e.*/i, '').replaceAll(/\D/g, '').replace(/^0+/, '').length;
  const readBack = [formatScore(score), score.toPrecision(Math.min(digits || 1, 100))];
  return !readBack.map(exactValue).includes(exactValue(typed));
}

/** Explains the first score in a command that Redis can’t store as it was typed. */
export function findRoundedScore(command: readonly string[]): Pitfall | undefined {
  const [typed] = scoreArguments(command).entries.find(([score]) => isRounded(score)) ?? [];
  return typed === undefined ? undefined : explainRounding(`the score ${typed}`, Number(typed));
}

/** Explains an increment whose result differs from the exact sum. */
export function findRoundedSum(before: number, increment: string): Pitfall | undefined {
  const after = before + Number(increment);
  const [start, step, end] = [formatScore(before), increment, formatScore(after)].map(exactValue);
  if (start === undefined || step === undefined || end === undefined || start + step === end) return undefined;
  return explainRounding(`the sum of ${formatScore(before)} and ${increment}`, after);
}

function explainRounding(subject: string, stored: number): Pitfall {
  const limit =
    Math.abs(stored) > Number.MAX_SAFE_INTEGER
      ? 'can’t hold every integer above 2⁵³'
      : 'keeps only 15 to 17 significant digits';
  return {
    id: 'rounded-score',
    title: `Redis rounds ${subject} to ${formatScore(stored)}.`,
    why: `A score is a 64-bit float, which ${limit}. Scores that round to the same value tie, and are then sorted by member.`,
    fix: 'Use whole numbers below 2⁵³ as scores, such as times in milliseconds.',
    lesson: '/field-notes/rounded-scores/',
  };
}
