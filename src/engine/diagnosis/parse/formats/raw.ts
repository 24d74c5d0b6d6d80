import { toBytes } from '#engine/redis/index.ts';
import { areFields, countedPart } from '../fields.ts';
import { isNoise } from '../noise.ts';
import { isCode, isProse } from '../prose.ts';
import { isCountsHeader } from '../queue-data.ts';
import { isLarge, isNumeric } from '../score.ts';
import { shapeOf } from '../shape.ts';
import { numberIn } from '../text.ts';
import type { Reading, Value } from '../value.ts';
import type { FormatParser } from './format.ts';
import { oneLine, parseNullable } from './scalar.ts';

/** The number of lines used to detect the format. */
const SAMPLE = 40;

/** A code fence, or the command's duration. */
const TRAILER = /^(?:```|\(\d+\.\d+s\)$)/;

/** Whether lines alternate between members and scores, or between a job's fields and values. */
function isRaw(lines: readonly string[], at: number, end: number, hasScores: boolean): boolean {
  const sample = lines.slice(at, Math.min(end, at + SAMPLE));
  while (sample.at(-1)?.trim() === '') sample.pop();
  if (sample.length < 2) return false;
  // A phrase above a single number is more likely a label than a member, unless the command returns scores.
  if (!hasScores && sample.length === 2 && /\S\s+\S/.test(sample[0]!)) return false;
  // This is a table of counts, although its row could be a number with a decimal comma.
  if (sample[0]!.split(',').filter(countedPart).length > 1) return false;
  const odd = sample.filter((_, index) => index % 2 === 0);
  const even = sample.filter((_, index) => index % 2 === 1);
  if (sample.length > 2 && areNumbers(sample.slice(1))) return false;
  return areNumbers(even) || (areNumbers(odd) && sample.length > 2) || areFields(odd);
}

const isNumber = (line: string): boolean => numberIn(line.trim()) !== undefined;
const areNumbers = (lines: readonly string[]): boolean => lines.every(isNumber);
const isLoneWord = (line: string): boolean =>
  /^\s*\S+\s*$/.test(line) && !isNoise(line) && line.trim() !== '{' && !isCountsHeader(line);

/** Parses --raw or piped output: one element per line. If `isPaired`, a blank line can be an empty string. */
function parseRaw(lines: readonly string[], at: number, end: number, isPaired: boolean): Reading {
  const items: Value[] = [];
  let next = at;
  for (; next < end; next += 1) {
    const text = lines[next]!.trim();
    const behind = lines[next + 1]?.trim() ?? '';
    const isBetween = isPaired ? items.length % 2 === 0 && !isNumber(behind) : items.length > 0;
    const isLast = text === '' && (isBetween || behind === '' || next + 1 === end);
    if (next > at && (isLast || TRAILER.test(text))) break;
    items.push({ kind: 'text', bytes: toBytes(text), line: next });
  }
  return { values: [{ kind: 'list', items, line: at }], end: next };
}

/** Parses output that is known to be raw, from its alternating lines, its unquoted JSON members or the command's options. */
export const parseRawOutput: FormatParser = (lines, at, end, command) => {
  const shape = shapeOf(command?.words ?? []);
  // An array that Node or Python printed is the whole reply, so a number below it is not its score.
  const hasScores = shape === 'scored' && !/^\[[ (]/.test(lines[at]!);
  if (isRaw(lines, at, end, hasScores)) return parseRaw(lines, at, end, true);
  const areJsonMembers = shape === 'members' && [at, at + 1].every((line) => /^\{".*\}$/.test(lines[line] ?? ''));
  return areJsonMembers || (command?.isRaw && shape !== 'fields') ? parseRaw(lines, at, end, false) : undefined;
};

/** The last resort: unmarked lines that follow a command, a lone number, or a column of single words. */
export const parsePlainLines: FormatParser = (lines, at, end, command) => {
  const text = lines[at]!.trim();
  const words = command?.words ?? [];
  const canBeAnyText = command?.isRaw || /^h?get$/i.test(words[0] ?? '');
  if (!canBeAnyText && (isProse(text) || isCode(text))) return undefined;
  let next = at + 1;
  while (next < end && isNoise(lines[next]!)) next += 1;
  const word = parseNullable(text, at, command);
  if (command) return next === end && shapeOf(words) !== 'fields' ? oneLine(word) : parseRaw(lines, at, end, false);
  let last = at;
  while (last < end && isLoneWord(lines[last]!)) last += 1;
  if (last - at > 1) return parseRaw(lines, at, last, false);
  return isLarge(word) || (next === end && isNumeric(word)) ? oneLine(word) : undefined;
};
