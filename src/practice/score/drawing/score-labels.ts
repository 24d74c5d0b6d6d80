/** Fits scores onto their blocks, which have room for two short lines. Widths are in px. */
import { textWidth } from '#ui/drawing/cast/index.ts';
import { formatNumber } from '../numbers.ts';

export interface ScoreLabel {
  /** The upper line. Defaults to a word such as “score”. */
  readonly lead?: string;
  readonly value: string;
}

/** `textWidth` doesn't know these two characters, so it measures others of the same width. */
export const widthOf = (text: string, size = 13): number =>
  textWidth(text.replaceAll('\u00a0', ' ').replaceAll('−', '+'), size);

/** Writes a number in `room`, rounding it if need be. */
export function abbreviate(number: number, room: number): string {
  const rounded = [2, 1].flatMap((digits) => [
    Number(number.toPrecision(digits)),
    Number(number.toPrecision(digits)).toExponential(),
  ]);
  return [number, ...rounded].map(formatNumber).find((form) => widthOf(form) <= room) ?? '…';
}

/** Writes a score exactly, as a round number and the rest: `1e10` over `+ 3`. */
function splitScore(score: number): ScoreLabel | undefined {
  if (!Number.isSafeInteger(score)) return undefined;
  const round = Number(score.toPrecision(2));
  const lead = formatNumber(Math.abs(round) < 1e4 ? round : round.toExponential());
  if (round === score) return { value: lead };
  return { lead, value: `${score < round ? '−' : '+'} ${formatNumber(Math.abs(score - round))}` };
}

const EXACT_FORMS: readonly ((score: number) => ScoreLabel | undefined)[] = [
  (score) => ({ value: formatNumber(score) }),
  (score) => ({ value: formatNumber(score).replaceAll('\u00a0', '') }),
  splitScore,
];

/**
 * Labels a line of scores in `room` each. If no exact form fits them all, each score after the first becomes its
 * difference from the one before, so that the digits that differ are never cut.
 */
export function labelScores(scores: readonly number[], room: number): { labels: ScoreLabel[]; isRelative: boolean } {
  const fits = (label: ScoreLabel | undefined): label is ScoreLabel =>
    label !== undefined && widthOf(label.lead ?? '') <= room && widthOf(label.value) <= room;
  for (const form of EXACT_FORMS) {
    const labels = scores.map(form);
    if (labels.every(fits)) return { labels, isRelative: false };
  }
  const labels = scores.map((score, rank): ScoreLabel => {
    if (rank === 0) {
      const value = abbreviate(score, room);
      return value === formatNumber(score) || value === '…' ? { value } : { lead: 'about', value };
    }
    const step = score - scores[rank - 1]!;
    if (step === 0) return { value: 'same' };
    const down = widthOf('down by') <= room ? 'down by' : 'down';
    return { lead: step > 0 ? 'up by' : down, value: abbreviate(Math.abs(step), room) };
  });
  return { labels, isRelative: true };
}
