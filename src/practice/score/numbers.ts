/** Formats scores, which can be negative, fractional or very long, and reads groups of digits. */
import { readDigits, type Point } from '#lib/read-number.ts';

const IN_GROUPS = /(?<![\w.])\d{1,3}(?:[.,' ]\d{2,3})*[.,' ]\d{3}(?![\de])/gi;

/**
 * Takes the separators out of the numbers in a longer text, such as `1,000 * 60`. A doubtful number becomes `?`, which
 * no parser accepts.
 * @param point what `1.200` means; `1,200` is always thousands
 */
export function ungroup(text: string, point: Point): string {
  return text.replaceAll(IN_GROUPS, (digits) => {
    const amount = readDigits(digits, digits.includes(',') ? 'thousands' : point);
    if ('problem' in amount) return '?';
    return amount.value === Number(digits) ? digits : String(amount.value);
  });
}

/** Groups the digits before the point, if there are more than four. Takes a number or its decimal text. */
export function formatNumber(number: number | string): string {
  // Beyond 2⁵³, `String` pads with zeros instead of giving the digits that are stored.
  const isLong = typeof number === 'number' && Math.abs(number) > 2 ** 53 && Math.abs(number) < 1e21;
  return String(isLong ? BigInt(number) : number)
    .replace(/^-?\d{5,}/, (whole) => whole.replaceAll(/(?<=\d)(?=(?:\d{3})+$)/g, '\u00a0'))
    .replace('e+', 'e')
    .replaceAll('-', '−');
}

/** Splits a formatted number where it starts to differ from another. A short number is kept whole. */
export function splitAtDifference(text: string, other: string): readonly [shared: string, rest: string] {
  if (text.length < 7 || text.split('.')[0]!.length !== other.split('.')[0]!.length) return ['', text];
  const index = text.split('').findIndex((digit, at) => digit !== other[at]);
  return index < 0 ? [text, ''] : [text.slice(0, index), text.slice(index)];
}
