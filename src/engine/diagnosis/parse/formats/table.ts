import { median, sum } from 'd3-array';
import { toText } from '#engine/redis/index.ts';
import { isCount } from '../count.ts';
import { areCounts, areFields, countedPart, isJob } from '../fields.ts';
import { isCountsHeader } from '../queue-data.ts';
import { isLarge, isNumeric, scoreOf } from '../score.ts';
import { shapeOf } from '../shape.ts';
import { excerpt, numberIn } from '../text.ts';
import { areMostly, isList, listOf, type Note, type Reading, type Value } from '../value.ts';
import type { FormatParser } from './format.ts';
import {
  isRule,
  MEMBER_HEADER,
  SCORE_HEADER,
  SEPARATORS,
  splitCells,
  splitCountRow,
  type Row,
  type Separator,
} from './table-cells.ts';
import { collectRows, dropSplitNumbers, dropTotals, isRow, pairsOf } from './table-rows.ts';

const INDEX_HEADER = /^(?:index|#|id \(total.*)$/i;
const FIELD_HEADER = /^(?:field|key)s?$/i;
const LABELLED = /^[^,]*?[^,\s:=|>-]([\s:=|>-]+)(\d{1,3}(?:[, ]\d{2,3})*[, ]\d{3}(?:\.\d+)?)[\s|]*$/;
/** `5 min ago`, `Dec 29` or `before restart`. */
const TIME_PHRASE = /^(?:\d\S* |\S+ \d|before )/i;
/** The number of rows used to infer the layout. */
const SAMPLE = 20;

/** Parses rows of members and scores, fields and values, jobs or counts, and redis-cli's --csv output. */
export const parseTable: FormatParser = (lines, at, end, command) => {
  if (shapeOf(command?.words ?? []) === 'members' && !lines[at]!.trim().startsWith('"')) return undefined;
  return parseRows(lines, at, end);
};

/** Parses a hash printed as one field and value per line. */
export const parseFieldTable: FormatParser = (lines, at, end) => {
  const names = lines.slice(at, Math.min(end, at + SAMPLE)).map((line) => /^\s*(\S+)\s+\S/.exec(line)?.[1] ?? '');
  return areFields(names.filter((name) => name !== '')) ? parseRows(lines, at, end) : undefined;
};

/** Splits a line that could be a label and a number in groups, such as `ann 12,400`. */
function splitLabelled(line: string): { readonly gap: string; readonly digits: string } | undefined {
  const [, gap, digits] = LABELLED.exec(line.slice(0, 500)) ?? [];
  return gap && digits && numberIn(digits) !== undefined ? { gap, digits } : undefined;
}

/** Whether a line is a label and a number such as `12,400`, whose commas don't separate cells. */
function hasThousands(line: string): boolean {
  const gap = splitLabelled(line)?.gap ?? '';
  // In `job 12,400` and `job:12,400`, the 12 is more likely part of a member.
  return (gap.length > 1 && /\s/.test(gap)) || splitCountRow(line) !== undefined;
}

/** Warns if every row that was split inside its last digits, as in `ann 12,400`, could also end in one number. */
function noteGuess(lines: readonly string[], sample: readonly number[], separator: Separator): Note[] {
  if (separator !== ',' && separator !== ' ') return [];
  const doubtful = sample.filter((line) => (separator === ',' ? /,/ : /\d \d+\s*$/).test(lines[line]!));
  const readings = doubtful.map((line) => splitLabelled(lines[line]!));
  if (!readings[0] || !readings.every((reading) => reading && /[\s=]/.test(reading.gap))) return [];
  const { digits } = readings[0];
  const message = `The ${separator === ',' ? 'comma' : 'space'} in ${excerpt(digits)} was taken to separate a member from its score, which is a guess. If it is one number, write ${numberIn(digits)}`;
  return [{ line: doubtful[0]!, message }];
}

function parseRows(lines: readonly string[], at: number, end: number): Reading | undefined {
  const sample: number[] = [];
  for (let line = at; line < Math.min(end, at + 2 * SAMPLE) && isRow(lines[line]!); line += 1) {
    if (!isRule(lines[line]!)) sample.push(line);
  }
  // Any lines above a header of counts are a title, not rows.
  if (sample.findIndex((line) => isCountsHeader(lines[line]!)) > 0) return undefined;
  for (const separator of SEPARATORS) {
    if (lines[sample[0] ?? at]!.split(separator, 2).length === 1) continue;
    if (separator === ',' && sample.every((line) => !lines[line]!.includes(',') || hasThousands(lines[line]!)))
      continue;
    const split = (line: number, text: string): Row => splitCells(text, separator, line);
    const sampled = sample.map((line) => split(line, lines[line]!));
    const read = inferLayout(sampled);
    const isSentence = separator === ' ' && sample.length === 1 && sampled[0]!.some(({ bytes }) => bytes.includes(' '));
    if (!read || isSentence) continue;
    const table = collectRows(lines, at, end, split);
    const whole = dropSplitNumbers(table.rows, separator === ',' ? median(sampled, (row) => row.length)! : Infinity);
    const { rows, notes } = dropTotals(whole.rows);
    const values = read(rows);
    const guess = isList(values[0]) ? noteGuess(lines, sample, separator) : [];
    return { values, end: table.end, notes: [...table.notes, ...whole.notes, ...notes, ...guess] };
  }
  return undefined;
}

/** Infers the table's layout from its first rows, and returns a function that reads all of them. */
function inferLayout(sample: readonly Row[]): ((rows: readonly Row[]) => Value[]) | undefined {
  const [header = []] = sample;
  if (sample.length === 1 && header.length > 1) {
    if (isQuotedCsv(sample)) return (rows) => rows.map(listOf);
    const [name, value] = header;
    if (header.length === 2 && SCORE_HEADER.test(name!.bytes) && isNumeric(value))
      return (rows) => rows.flatMap((row) => row[1] ?? []);
  }
  const width = sample[1]?.length ?? header.length;
  const fitting = sample.filter((row) => row.length === width);
  if (width < 2 || fitting.length <= sample.length / 2) return undefined;
  const names = header.map(({ bytes }) => bytes);
  // On its own, `active: 1` could be a setting, unlike `active jobs: 1` or `active: 1,200`.
  const isOneCount =
    sample.length === 1 &&
    width === 2 &&
    areCounts([names[0]!]) &&
    /\d/.test(names[1]!) &&
    names.some((name) => / jobs$|,/i.test(name));
  if (isOneCount || (fitting.length > 1 && isFieldTable(fitting, names)))
    return (rows) => fieldsOf(rows.slice(FIELD_HEADER.test(names[0]!) ? 1 : 0));
  if (fitting.length > 1 && (isJob(names) || names.filter(countedPart).length > 1))
    return (rows) => rows.slice(1).map((row) => objectOf(isJob(names) ? names : withQueue(names, fitting[1]!), row));

  if (width === 2 && INDEX_HEADER.test(names[0]!))
    return (rows) => [listOf(rows.slice(1).flatMap((row) => row[1] ?? []))];

  const isHeader = !header.some(isNumeric) && !names.map(toText).some(isCount) && fitting.length > 1;
  const body = isHeader ? fitting.slice(1) : fitting;
  const numeric = [...header.keys()].filter((column) => areMostly(body, (row) => isNumeric(row[column])));
  const named = isHeader ? names.findIndex((name) => SCORE_HEADER.test(name)) : -1;
  const score = numeric.includes(named) ? named : largest(numeric, body);
  if (score === undefined || (width > 2 && !isHeader))
    return isQuotedCsv(sample) ? (rows) => rows.map(listOf) : undefined;
  // Any wide table, such as a process list, may have a numeric column.
  if (header.length < 2 || (width > 2 && score !== named && !areMostly(body, (row) => isLarge(row[score]))))
    return undefined;
  const others = [...header.keys()].filter((column) => column !== score);
  const member = others.find((column) => isHeader && MEMBER_HEADER.test(names[column]!)) ?? others[0]!;
  // A set has no duplicates, so these rows were split in the wrong place.
  if (new Set(body.map((row) => row[member]?.bytes)).size < body.length) return undefined;
  return (rows) => [pairsOf(isHeader ? rows.slice(1) : rows, member, score)];
}

/** Picks the numeric column with the largest values, since ids are smaller than scores. */
function largest(columns: readonly number[], rows: readonly Row[]): number | undefined {
  const total = (column: number): number => sum(rows, (row) => Math.abs(scoreOf(row[column]) ?? 0));
  return columns.toSorted((a, b) => total(b) - total(a) || b - a)[0];
}

function isFieldTable(rows: readonly Row[], header: readonly string[]): boolean {
  if (header.length !== 2) return false;
  const isNamed = FIELD_HEADER.test(header[0]!) && /^values?$/i.test(header[1]!);
  const names = rows.map(([field]) => field!.bytes);
  // A health check lists its counts among any number of other fields.
  const hasWaiting = rows.some(([field, value]) => countedPart(field!.bytes) === 'wait' && /\d/.test(value!.bytes));
  return isNamed || areFields(names) || (hasWaiting && areCounts(names));
}

/** --csv quotes every string. */
const isQuotedCsv = (rows: readonly Row[]): boolean => rows.every((row) => row.some(({ kind }) => kind === 'text'));

/** If fields repeat, blank lines separate objects, each with an optional heading such as `=== mail ===`. */
function fieldsOf(rows: readonly Row[]): Value[] {
  const isOne = new Set(rows.map(([field]) => field!.bytes)).size === rows.length;
  const objects: [string, Value][][] = [];
  for (const [at, [field, value]] of rows.entries()) {
    const isFirst = at === 0 || (!isOne && field!.line > rows[at - 1]![0]!.line + 1);
    if (isFirst) objects.push([]);
    const isHeading = !isOne && isFirst && (!value || !/\w/.test(field!.bytes));
    const [name] = (isHeading && /[\w.-]+/.exec((value ?? field!).bytes)) || [];
    objects.at(-1)!.push(name ? ['queue', { ...field!, bytes: name }] : [field!.bytes, value ?? field!]);
  }
  return objects.map((entries) => ({ kind: 'dict', entries, line: rows[0]?.[0]?.line ?? 0 }));
}

/** In a table of counts, the first text column holds the queue's name, unless it holds a time or another column is `name`. */
function withQueue(names: readonly string[], row: Row): readonly string[] {
  const queue = names.findIndex((name, column) => !countedPart(name) && !isNumeric(row[column]));
  const isTime = !/queue|name|index/i.test(names[queue] ?? '') && TIME_PHRASE.test(row[queue]?.bytes ?? '');
  if (isTime || names.includes('name')) return names;
  return names.map((name, column) => (column === queue ? 'queue' : name));
}

function objectOf(names: readonly string[], row: Row): Value {
  const entries = row.map((cell, column): [string, Value] => [names[column] ?? '', cell]);
  return { kind: 'dict', entries, line: row[0]?.line ?? 0 };
}
