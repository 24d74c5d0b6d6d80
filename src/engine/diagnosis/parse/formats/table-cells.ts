import { toBytes } from '#engine/redis/index.ts';
import { isCount } from '../count.ts';
import { countedPart, readPausedFlag } from '../fields.ts';
import { closingQuote, numberIn, quotedBytes } from '../text.ts';
import type { Word } from '../value.ts';

export type Row = readonly Word[];

const BAR = /[|│┃]/;

/** Most reliable first, since members can contain spaces. */
export const SEPARATORS = ['\t', ';', ',', BAR, /(?<! ) *(?::|[=-]?>|=|→) +/, /\s{2,}/, ' ', '='] as const;

export type Separator = (typeof SEPARATORS)[number];

export const SCORE_HEADER = /^(?:scores?|priority|time(?:stamp)?|due|run ?at)$/i;

export const MEMBER_HEADER = /^(?:member|element|value|job|id|job[ _]?id|name|key)s?$/i;

/** Whether a line is blank, a rule, a row of empty cells or psql's row count. */
export const isRule = (line: string): boolean => /^(?:[\s|+:=,;"\u2500-\u257F-]*|\(\d+ rows?\))$/.test(line);

/** `Waiting jobs: 12 400` and `12 400 jobs waiting`. */
const COUNT_ROWS = [
  /^\W{0,9}(?<state>[a-z-]+(?: jobs)?)[\s:=|│*>-]+(?<count>.{1,99}?)[\s|│]*$/i,
  /^\s*(?<count>.{1,99}) (?<state>[a-z-]+)\s*$/i,
];

/** Splits a row into a state and its count, or `paused` and its flag. Returns undefined for any other row. */
export function splitCountRow(line: string): [state: string, count: string] | undefined {
  for (const form of COUNT_ROWS) {
    const { state = '', count = '' } = form.exec(line.slice(0, 500))?.groups ?? {};
    if ((countedPart(state) && isCount(count)) || readPausedFlag(state, count) !== undefined) return [state, count];
  }
  return undefined;
}

/** Splits a line into cells. A quoted cell may contain the separator. `keepsEdges` keeps outer tabs. */
export function splitCells(text: string, separator: Separator, line: number, keepsEdges = false): Word[] {
  const row =
    separator === BAR
      ? text.replace(/^\s*[|│┃]|[|│┃]\s*$/g, '')
      : separator === '\t' && keepsEdges
        ? text
        : text.trim();
  const plain = (cell: string): Word => ({ kind: 'bare', bytes: toBytes(withoutQuotes(cell.trim())), line });
  if (separator === ' ') return (splitCountRow(row) ?? splitAtSpace(row)).map(plain);
  if (typeof separator !== 'string' || !row.includes('"')) return row.split(separator).map(plain);
  const cells: Word[] = [];
  for (let at = 0; at <= row.length;) {
    while (row[at] === ' ') at += 1;
    const close = row[at] === '"' ? closingQuote(row, at) : -1;
    const next = row.indexOf(separator, Math.max(at, close));
    const end = next === -1 ? row.length : next;
    if (close !== -1 && row.slice(close + 1, end).trim() !== '') return [plain(row)];
    if (close === -1) cells.push(plain(row.slice(at, end)));
    else cells.push({ kind: 'text', bytes: quotedBytes(row, at, close), line });
    at = end + 1;
  }
  return cells;
}

/** Strips single quotes and Markdown bold or code marks. */
function withoutQuotes(cell: string): string {
  const found = /^(?:\*\*(.*?):?\*\*|(['`])(.*)\2)$/.exec(cell);
  return found ? (found[1] ?? found[3]!) : cell;
}

/** Splits next to the number, because the member may contain spaces. */
function splitAtSpace(row: string): string[] {
  const first = row.indexOf(' ');
  const last = row.lastIndexOf(' ');
  if (first === -1) return [row];
  const at = numberIn(row.slice(last + 1)) === undefined ? first : last;
  return [row.slice(0, at), row.slice(at + 1)];
}
