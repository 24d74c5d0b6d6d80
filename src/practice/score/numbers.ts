/** Formats scores, which can be negative, fractional or very long. */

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
