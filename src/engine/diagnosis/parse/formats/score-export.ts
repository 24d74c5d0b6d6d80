import { isJob } from '../fields.ts';
import { isNumeric } from '../score.ts';
import { beginsReply } from './boundaries.ts';
import type { FormatParser } from './format.ts';
import { isRule, MEMBER_HEADER, SEPARATORS, splitCells, type Row, type Separator } from './table-cells.ts';
import { collectRows, dropTotals, pairsOf } from './table-rows.ts';

const MAX_TITLE_LINES = 6;
const SCORE_COLUMN = /^scores?(?: ?\(\w+\))?$/i;
const OTHER_COLUMN = /^(?:|#|no\.?|row|rank|\(?index\)?|position|queue|state|status|type|date|time|due|notes?)$/i;

interface Header {
  readonly line: number;
  readonly separator: Separator;
  readonly names: readonly string[];
}

/** Parses a spreadsheet or GUI export that has a `score` column, skipping title, empty and total rows. */
export const parseScoreExport: FormatParser = (lines, at, end, command) => {
  const header = findHeader(lines, at, end);
  if (!header || (command && header.names.length === 1)) return undefined;
  const { line, separator, names } = header;
  const split = (index: number, text: string): Row => splitCells(text, separator, index, true);
  const score = names.findIndex((name) => SCORE_COLUMN.test(name));
  const sample = collectRows(lines, line + 1, Math.min(end, line + 20), split).rows;
  if (sample.length === 0 && names.some((name) => MEMBER_HEADER.test(name)))
    return {
      values: [],
      end: line + 1,
      notes: [{ line, message: 'The table has a header but no rows' }],
      isLabelled: true,
    };
  const scores = sample.filter((row) => isNumeric(row[score])).length;
  // In raw output, a member named `score` is followed by alternating scores and members.
  const isRawOutput = names.length === 1 && sample.length > 2 && !isNumeric(sample[1]![0]);
  if (scores === 0 || isRawOutput) return undefined;

  const table = collectRows(lines, line + 1, end, split);
  const body = dropTotals(table.rows);
  const notes = [...table.notes, ...body.notes];
  if (!lines.slice(at, line).every(isRule)) notes.push({ line: at, message: 'Skipped the title above the header row' });
  const member = findMemberColumn(names, score, body.rows);
  const rows = body.rows.filter((row) => {
    const reason = findDefect(row, names, score, member);
    if (reason) notes.push({ line: row[0]!.line, message: `Skipped ${reason}` });
    return !reason;
  });
  if (member === undefined) notes.push({ line, message: 'The table has no id column, so only its scores were read' });
  const values =
    member === undefined || rows.length === 0 ? rows.map((row) => row[score]!) : [pairsOf(rows, member, score)];
  return { values, end: table.end, notes, isLabelled: true };
};

function findHeader(lines: readonly string[], at: number, end: number): Header | undefined {
  for (let line = at; line < Math.min(end, at + MAX_TITLE_LINES + 1); line += 1) {
    const text = lines[line]!;
    if (text.length > 500 || beginsReply(text) || /\d{10}|[{[]/.test(text)) return undefined;
    if (!/score/i.test(text)) continue;
    const separator = SEPARATORS.slice(0, 4).find((candidate) => text.split(candidate, 2).length > 1) ?? '\t';
    const cells = splitCells(text, separator, line, true);
    const names = cells.map(({ bytes }) => bytes.trim());
    // A one-word title such as `Scores` is not the header.
    const isTitle = names.filter(Boolean).length === 1 && /\bscore\b/i.test(lines.slice(line + 1, line + 4).join(' '));
    if (names.some((name) => SCORE_COLUMN.test(name)) && !cells.some(isNumeric) && !isTitle && !isJob(names))
      return { line, separator, names };
  }
  return undefined;
}

function findMemberColumn(names: readonly string[], score: number, rows: readonly Row[]): number | undefined {
  const candidates = [...names.keys()].filter(
    (column) => column !== score && !OTHER_COLUMN.test(names[column]!) && rows.some((row) => row[column]?.bytes),
  );
  const find = (pattern: RegExp): number | undefined => candidates.find((column) => pattern.test(names[column]!));
  return find(/^(?:member|element|value)s?$/i) ?? find(/^(?:job[ _]?)?id$/i) ?? find(MEMBER_HEADER) ?? candidates[0];
}

function findDefect(row: Row, names: readonly string[], score: number, member: number | undefined): string | undefined {
  if (row[score]?.bytes === names[score]) return 'a repeated header row';
  if (row.slice(names.length).some(({ bytes }) => bytes !== '')) return 'a row with more cells than the header';
  if (!isNumeric(row[score])) return 'a row whose score is missing or not a number';
  return member !== undefined && !row[member]?.bytes ? 'a row without an id' : undefined;
}
