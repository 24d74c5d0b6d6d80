/** Reads a number with a unit. */
import { NOT_A_NUMBER, readDigits, scale, splitNumber, type Amount, type Point } from '#lib/read-number.ts';

export interface AmountRules {
  /** What to multiply by for each unit that may follow the number. */
  readonly units: readonly (readonly [unit: RegExp, factor: number])[];
  readonly point: Point;
  /** Names the units, for a text that has another. */
  readonly unitProblem: string;
}

export function readAmount(typed: string, { units, point, unitProblem }: AmountRules): Amount {
  const parts = splitNumber(typed);
  if (!parts) return NOT_A_NUMBER;
  const { digits, multiplier, unit } = parts;
  const factor = unit === '' ? 1 : units.find(([pattern]) => pattern.test(unit))?.[1];
  if (factor === undefined) return /^[\p{L}/:]/u.test(unit) ? { problem: unitProblem } : NOT_A_NUMBER;
  // `1.200k` and a count of `1.200m` have decimals, while `1.200 ms` could well be 1200.
  const isMultiplied = multiplier > 1 || (point === 'thousands' && factor > 1);
  const amount = readDigits(digits, isMultiplied ? 'decimal' : factor < 1 && point === 'decimal' ? 'ambiguous' : point);
  return 'problem' in amount ? amount : { value: scale(amount.value, multiplier * factor) };
}
