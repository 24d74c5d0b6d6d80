/** Reads a number as people type it, with either decimal separator, groups of digits and a unit. */

/** The number, or why the text isn't one, short enough for one line on a phone. */
export type Amount = { readonly value: number } | { readonly problem: string };

export interface AmountRules {
  /** What to multiply by for each unit that may follow the number. */
  readonly units: readonly (readonly [unit: RegExp, factor: number])[];
  /** What `1.200` means. A whole number has no decimals, but in a rate it could be either. */
  readonly point: 'thousands' | 'decimal' | 'ambiguous';
  /** Names the units, for a text that has another. */
  readonly unitProblem: string;
}

const NOT_A_NUMBER = { problem: 'Enter a number, such as 12 or 0.5.' };
/** The digits with their separators, a multiplier, and whatever follows. */
const PARTS = /^([+-]?[\d.,](?:[\d.,'_ ]*[\d.,])?(?:[eE][+-]?\d+)?) ?(?:(k|K|thousand|M|million)\b)?(.*)$/;
const MULTIPLIERS: Readonly<Record<string, number>> = { k: 1e3, K: 1e3, thousand: 1e3, M: 1e6, million: 1e6 };
const ONE_SEPARATOR = /^[1-9]\d{0,2}[.,]\d{3}$/;
/** Groups have three digits, or two in the Indian system. A decimal separator differs from the one between them. */
const GROUPED = /^([1-9]\d{0,2}([.,'_ ])(?:\d{2,3}\2)*\d{3})(?:(?!\2)[.,](\d*))?$/;
const DECIMAL = /^[+-]?(?:\d+(?:[.,]\d*)?|[.,]\d+)(?:e[+-]?\d+)?$/i;

function readDigits(digits: string, point: AmountRules['point']): Amount {
  const decimal = Number(digits.replace(',', '.'));
  if (ONE_SEPARATOR.test(digits) && point !== 'thousands') {
    if (point === 'decimal' && digits.includes('.')) return { value: decimal };
    return { problem: `Do you mean ${digits.replace(/\D/, '')} or ${decimal}?` };
  }
  const [, whole, , fraction = ''] = GROUPED.exec(digits) ?? [];
  if (whole) return { value: Number(`${whole.replaceAll(/\D/g, '')}.${fraction}`) };
  return DECIMAL.test(digits) ? { value: decimal } : NOT_A_NUMBER;
}

export function readAmount(typed: string, { units, point, unitProblem }: AmountRules): Amount {
  const text = typed
    .replaceAll(/\p{Cf}/gu, '')
    .replaceAll(/\s+/g, ' ')
    .replaceAll('’', "'")
    .replace('−', '-')
    .trim();
  const [, digits, multiplier, rest = ''] = PARTS.exec(text) ?? [];
  if (digits === undefined) return NOT_A_NUMBER;
  const unit = rest.trim().toLowerCase();
  const factor = unit === '' ? 1 : units.find(([pattern]) => pattern.test(unit))?.[1];
  if (factor === undefined) return /^[\p{L}/:]/u.test(unit) ? { problem: unitProblem } : NOT_A_NUMBER;
  // `1.200k` has decimals, while `1.200 ms` could well be 1200.
  const amount = readDigits(digits, multiplier ? 'decimal' : factor < 1 && point === 'decimal' ? 'ambiguous' : point);
  if ('problem' in amount) return amount;
  return { value: Number((amount.value * (MULTIPLIERS[multiplier ?? ''] ?? 1) * factor).toPrecision(15)) };
}
