/** Reads and writes the numbers, dates and durations in a variable's fields. */
import { formatDuration, parseDuration, SECOND } from '#lib/time.ts';
import { compile } from '../formula/formula.ts';
import { parseFormula } from '../formula/parse.ts';
import { isTime, type Variable } from '../search/ordering.ts';

const DATE = /^\d{4}-\d\d-\d\d$/;

const unitOf = ({ kind }: Variable): number => (kind === 'seconds' ? SECOND : 1);

/** Reads a whole number, such as `1,000`, `4e9` or `2**32 - 1`. */
function readWhole(text: string): number | undefined {
  const parsed = parseFormula(text.replaceAll(/(?<=\d),(?=\d{3}\b)/g, ''), []);
  const value = 'term' in parsed ? compile(parsed.term, [])([]) : undefined;
  return Number.isSafeInteger(value) ? value : undefined;
}

/** Writes one end of a range, as a date if it is a time at midnight UTC. */
export function writeBound(variable: Variable, value: number): string {
  const date = new Date(value * unitOf(variable)).toJSON()?.replace('T00:00:00.000Z', '');
  return isTime(variable) && value !== 0 && DATE.test(date) ? date : value.toLocaleString('en-GB');
}

export function readBound(variable: Variable, typed: string): number | undefined {
  const text = typed.trim();
  // A year or part of a date must not be read as arithmetic.
  if (!isTime(variable) || !/^\d{4}$|^\d+[-/]/.test(text)) return readWhole(text);
  const value = Date.parse(text) / unitOf(variable);
  return writeBound(variable, value) === text ? value : undefined;
}

export function writeGap(variable: Variable): string {
  const { maxGap } = variable;
  if (maxGap === undefined) return '';
  return isTime(variable) ? formatDuration(maxGap * unitOf(variable)) : maxGap.toLocaleString('en-GB');
}

/** Reads a gap, which is unlimited if it is blank. A bare number is in the variable's own unit. */
export function readGap(variable: Variable, text: string): Pick<Variable, 'maxGap'> | undefined {
  if (text.trim() === '') return { maxGap: undefined };
  // A capital M could mean a minute, a month or a million.
  const ms = isTime(variable) && !/M\b/.test(text) ? parseDuration(text) : undefined;
  const maxGap = readWhole(text) ?? Math.ceil((ms ?? NaN) / unitOf(variable));
  return Number.isSafeInteger(maxGap) && maxGap >= 0 ? { maxGap } : undefined;
}
