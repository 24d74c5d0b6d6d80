/** Reads and writes the numbers, dates and durations in a variable's fields. */
import { readInteger } from '#lib/read-number.ts';
import { formatDuration, parseDuration, SECOND } from '#lib/time.ts';
import { compile } from '../formula/formula.ts';
import { parseFormula } from '../formula/parse.ts';
import { ungroup } from '../numbers.ts';
import { isTime, toMs } from '../search/ordering.ts';
import type { Input } from './inputs.ts';
import { isTooFine } from './rescale.ts';

const DATE = /^\d{4}-\d\d-\d\d$/;

/** Converts ms to the unit of an input's range. */
const fromMs = ({ kind }: Input, ms: number): number =>
  kind === 'seconds' ? ms / SECOND : kind === 'microseconds' ? ms * 1000 : ms;

/** Reads a whole number, such as `1,000`, `4e9` or `2**32 - 1`. */
function readWhole(text: string): number | undefined {
  const parsed = parseFormula(ungroup(text, 'ambiguous'), []);
  const value = 'term' in parsed ? compile(parsed.term, [])([]) : undefined;
  return readInteger(text) ?? (Number.isSafeInteger(value) ? value : undefined);
}

/** Reads a number in an input's own unit. It refuses one if the range is held in another. */
const readNumber = (input: Input, text: string): number | undefined => (isTooFine(input) ? undefined : readWhole(text));

const writeDate = (ms: number): string => new Date(ms).toJSON()?.replace('T00:00:00.000Z', '');

/** Writes one end of a range, as a date if it is a time at midnight UTC. */
export function writeBound(input: Input, value: number): string {
  const date = writeDate(toMs(input, value));
  return isTime(input) && value !== 0 && DATE.test(date) && Number.isInteger(toMs(input, value))
    ? date
    : value.toLocaleString('en-GB');
}

export function readBound(input: Input, typed: string): number | undefined {
  const text = typed.trim();
  // A year or part of a date must not be read as arithmetic.
  if (!isTime(input) || !/^\d{4}$|^\d+[-/]/.test(text)) return readNumber(input, text);
  const ms = Date.parse(text);
  const value = fromMs(input, ms);
  return DATE.test(text) && writeDate(ms) === text && Number.isSafeInteger(value) ? value : undefined;
}

export function writeGap(input: Input): string {
  const { maxGap } = input;
  if (maxGap === undefined) return '';
  const ms = toMs(input, maxGap);
  return isTime(input) && Number.isInteger(ms) ? formatDuration(ms) : maxGap.toLocaleString('en-GB');
}

/** Reads a gap, which is unlimited if it is blank. A bare number is in the variable's own unit. */
export function readGap(input: Input, text: string): Pick<Input, 'maxGap'> | undefined {
  if (text.trim() === '') return { maxGap: undefined };
  // A capital M could mean a minute, a month or a million.
  if (isTime(input) && /M\b/.test(text)) return undefined;
  // `1.200 s` has decimals, while `1.200 ms` could well be 1200.
  const duration = ungroup(text, /ms/i.test(text) ? 'ambiguous' : 'decimal');
  const ms = isTime(input) && /[a-z]/i.test(text) ? parseDuration(duration) : undefined;
  const maxGap = readNumber(input, text) ?? Math.ceil(fromMs(input, ms ?? NaN));
  return Number.isSafeInteger(maxGap) && maxGap >= 0 ? { maxGap } : undefined;
}
