/** Reads a number as people write it, with either decimal separator and groups of digits. It never reads only a part. */

/** The number, or why the text isn't one, short enough for one line on a phone. */
export type Amount = { readonly value: number } | { readonly problem: string };

/** What `1.200` means. A whole number has no decimals, but in a rate it could be either. */
export type Point = 'thousands' | 'decimal' | 'ambiguous';

export const NOT_A_NUMBER = { problem: 'Enter a number, such as 12 or 0.5.' };

/** The digits with their separators, a multiplier, and whatever follows. */
const PARTS = /^([+-]?[\d.,](?:[\d.,'_ ]*[\d.,])?(?:[eE][+-]?\d+)?) ?(?:(k|K|thousand|M|million)\b)?(.*)$/;
const MULTIPLIERS: Readonly<Record<string, number>> = { k: 1e3, K: 1e3, thousand: 1e3, M: 1e6, million: 1e6 };
/** Nobody writes 100 as `100,000`, so that isn't in doubt. */
const ONE_SEPARATOR = /^[+-]?[1-9]\d{0,2}(?!,000)[.,]\d{3}$/;
/**
 * Groups have three digits, or two in the Indian system, which doesn't use points as an IP address does. A decimal
 * separator differs from the one between the groups.
 */
const GROUPED = /^([+-]?[1-9]\d{0,2}([.,'_ ])(?:\d{3}\2|\d\d(?!\.)\2)*\d{3})(?:(?!\2)[.,](\d*))?$/;
const DECIMAL = /^[+-]?(?:\d+(?:[.,]\d*)?|[.,]\d+)(?:e[+-]?\d+)?$/i;

/** Reads digits and their separators, such as `1,24,000` or `1.200,5`. */
export function readDigits(digits: string, point: Point): Amount {
  const decimal = Number(digits.replace(',', '.'));
  if (ONE_SEPARATOR.test(digits) && point !== 'thousands') {
    if (point === 'decimal' && digits.includes('.')) return { value: decimal };
    return { problem: `Do you mean ${digits.replace(/[.,]/, '')} or ${decimal}?` };
  }
  const [, whole, separator, fraction = ''] = GROUPED.exec(digits) ?? [];
  if (whole) return { value: Number(`${whole.replaceAll(separator!, '')}.${fraction}`) };
  return DECIMAL.test(digits) ? { value: decimal } : NOT_A_NUMBER;
}

interface Parts {
  readonly digits: string;
  /** 1,000 after `k`, and so on; defaults to 1. */
  readonly multiplier: number;
  /** Whatever follows, in lower case. */
  readonly unit: string;
}

/** Returns undefined unless the text starts with a number. */
export function splitNumber(typed: string): Parts | undefined {
  const text = typed
    .replaceAll(/\p{Cf}/gu, '')
    .replaceAll(/\s+/g, ' ')
    .replaceAll('’', "'")
    .replace('−', '-')
    .trim();
  const [, digits, word = '', rest = ''] = PARTS.exec(text) ?? [];
  return digits ? { digits, multiplier: MULTIPLIERS[word] ?? 1, unit: rest.trim().toLowerCase() } : undefined;
}

/** Multiplies without the error that makes 1.1 × 100 a fraction. */
export const scale = (value: number, factor: number): number =>
  factor === 1 ? value : Number((value * factor).toPrecision(15));

/** Reads a text such as `12,400`, `12.400` or `12.4k`. Returns undefined unless all of it is one whole number. */
export function readInteger(text: string): number | undefined {
  const parts = splitNumber(text);
  if (parts?.unit !== '') return undefined;
  const amount = readDigits(parts.digits, parts.multiplier > 1 ? 'decimal' : 'thousands');
  const value = 'value' in amount ? scale(amount.value, parts.multiplier) : undefined;
  return Number.isSafeInteger(value) ? value : undefined;
}
