import { isNoise } from '../noise.ts';
import { isProse } from '../prose.ts';
import { isLoggedObject } from '../queue-data.ts';
import { isLarge, MIN_LARGE_SCORE, scoreOf } from '../score.ts';
import { excerpt } from '../text.ts';
import { listOf, type Note, type Value } from '../value.ts';
import { isNumbered } from './numbered.ts';
import { isRule, type Row } from './table-cells.ts';

const MAX_CELL_LINES = 50;
const TOTAL = /^(?:(?:grand |sub-?)?totals?|sum|summe|gesamt|totale|totaal|somme|suma):?$/i;

interface Rows {
  readonly rows: readonly Row[];
  readonly notes: readonly Note[];
}

export const isRow = (line: string): boolean => !isNoise(line) && !isNumbered(line) && !isLoggedObject(line);

/** Collects a table's rows. The table continues after a blank line unless prose or another reply follows. */
export function collectRows(
  lines: readonly string[],
  at: number,
  end: number,
  split: (line: number, text: string) => Row,
): Rows & { readonly end: number } {
  const rows: Row[] = [];
  const empty: number[] = [];
  let next = at;
  for (; next < end; next += 1) {
    const text = lines[next]!;
    if (text.trim() === '') continue;
    if (!isRow(text)) break;
    if (isRule(text)) {
      if (/[,;]/.test(text)) empty.push(next);
      continue;
    }
    const last = findRowEnd(lines, next, end);
    const row = split(next, lines.slice(next, last + 1).join('\n'));
    const followsBlank = rows.length > 0 && lines[next - 1]!.trim() === '';
    const isHeading = /^\S+:$/.test(text);
    if (followsBlank && !isHeading && !row.some(isLarge) && (isProse(text) || /^\s*[[{]/.test(text))) break;
    rows.push(row);
    next = last;
  }
  const message = `Skipped ${empty.length} empty ${empty.length === 1 ? 'row' : 'rows'}`;
  return { rows, end: next, notes: empty.slice(0, 1).map((line) => ({ line, message })) };
}

/** Returns a row's last line, since a quoted cell can contain line breaks. */
function findRowEnd(lines: readonly string[], at: number, end: number): number {
  if (!/(?:^|[,;\t])"[^",;\t][^"]*$/.test(lines[at]!)) return at;
  const following = lines.slice(at + 1, Math.min(end, at + MAX_CELL_LINES));
  const closing = following.findIndex((line) => line.includes('"'));
  return /^[^"]*"(?:[,;\t]|$)/.test(following[closing] ?? '') ? at + 1 + closing : at;
}

/** Removes total rows, but keeps a job named `total` whose score is in line with the previous row's. */
export function dropTotals(all: readonly Row[]): Rows {
  const rows: Row[] = [];
  const notes: Note[] = [];
  let sum = 0;
  let previous = 0;
  for (const row of all) {
    const score = row.reduce((max, cell) => Math.max(max, scoreOf(cell) ?? 0), 0);
    const label = row.find(({ bytes }) => bytes !== '');
    const isOutlier = previous >= MIN_LARGE_SCORE && Math.abs(score / previous - 1) > 0.5;
    if (sum > 0 && label && TOTAL.test(label.bytes) && (score === sum || isOutlier)) {
      notes.push({ line: label.line, message: `Skipped the total row ${excerpt(label.bytes)}` });
    } else {
      rows.push(row);
      sum += score;
      previous = score;
    }
  }
  return { rows, notes };
}

/** Removes the CSV rows that have more than `width` cells because a number such as `12,400` wasn't quoted. */
export function dropSplitNumbers(all: readonly Row[], width: number): Rows {
  const notes: Note[] = [];
  const rows = all.filter((row) => {
    const text = row.length > width ? row.map(({ kind, bytes }) => (kind === 'bare' ? bytes : '')).join(',') : '';
    const [digits] = /(?<=,)\d[\d.]*(?:,\d[\w.]*)+/.exec(text) ?? [];
    if (digits)
      notes.push({
        line: row[0]!.line,
        message: `Skipped a row with too many cells. Check the commas in ${excerpt(digits)}`,
      });
    return !digits;
  });
  return { rows, notes };
}

/** Builds a list of [member, score] pairs from two columns. */
export function pairsOf(rows: readonly Row[], member: number, score: number): Value {
  return listOf(rows.map((row) => listOf(row[member] && row[score] ? [row[member], row[score]] : row.slice(0, 1))));
}
