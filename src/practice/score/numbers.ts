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

const withoutSpaces = (text: string): string => text.replaceAll('\u00a0', '');

/** A number's width in digits. Spaces and points are narrower. */
const widthOf = (text: string): number => text.length - 0.6 * (text.match(/[\u00a0.]/g)?.length ?? 0);

/** Writes a number in the width of `room` digits, rounding it if need be. */
export function abbreviate(number: number, room: number): string {
  const rounded = [2, 1].flatMap((digits) => [
    Number(number.toPrecision(digits)),
    Number(number.toPrecision(digits)).toExponential(),
  ]);
  const forms = [number, ...rounded].map(formatNumber);
  return forms.find((form) => widthOf(form) <= room) ?? forms.at(-1)!;
}

/**
 * Labels a line of scores in the width of `room` digits each. If they do not fit, each score after the first becomes its
 * difference from the one before, so that the digits that differ are never cut.
 */
export function labelScores(scores: readonly number[], room: number): { labels: string[]; isRelative: boolean } {
  const grouped = scores.map(formatNumber);
  const whole = [grouped, grouped.map(withoutSpaces)].find((texts) => texts.every((text) => widthOf(text) <= room));
  if (whole) return { labels: whole, isRelative: false };
  const labels = scores.map((score, rank) => {
    if (rank === 0) return abbreviate(score, room);
    const step = score - scores[rank - 1]!;
    return step === 0 ? 'same' : abbreviate(Math.abs(step), room);
  });
  return { labels, isRelative: true };
}

/** Splits a formatted number where it starts to differ from another. A short number is kept whole. */
export function splitAtDifference(text: string, other: string): readonly [shared: string, rest: string] {
  if (text.length < 7 || text.split('.')[0]!.length !== other.split('.')[0]!.length) return ['', text];
  const index = text.split('').findIndex((digit, at) => digit !== other[at]);
  return index < 0 ? [text, ''] : [text.slice(0, index), text.slice(index)];
}
