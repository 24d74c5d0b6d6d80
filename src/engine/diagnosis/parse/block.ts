import { toBytes, toText } from '#engine/redis/index.ts';
import type { Command } from './commands/command.ts';
import type { Section } from './commands/sections.ts';
import { hasRemark } from './count.ts';
import { beginsCliReply } from './formats/boundaries.ts';
import type { FormatParser } from './formats/format.ts';
import { parseLiteral } from './formats/literal.ts';
import { parseNumbered } from './formats/numbered.ts';
import { isQuoted, oneLine, parseMarkedScalar, parseNullable } from './formats/scalar.ts';
import { parseTable } from './formats/table.ts';
import { isNoise } from './noise.ts';
import { isCode, isProse } from './prose.ts';
import { isLarge, isNumeric } from './score.ts';
import { returnsScalar, shapeOf } from './shape.ts';
import { isDict, isList, isNil, isWord, listOf, type Reading, type Value, type Word } from './value.ts';
import { writtenBy } from './written.ts';

/** The replies to commands that were sent together. */
export interface Block {
  /** One entry per command. Undefined where no reply can be assigned with certainty. */
  readonly replies: readonly (Reading | undefined)[];
  /** Whether some output could not be assigned to a command. */
  readonly isAmbiguous: boolean;
  /** Whether the output is clearly more than the last command's reply. */
  readonly hasSeveralReplies: boolean;
  /** The index of the line after the output. */
  readonly end: number;
}

const DELIMITED = /^\s*(?:\[(?!\w+\] )|b?["']|\{(?!"))/;
const BARE_REPLY = /^(?:-?[\d.]+|null|NULL|nil|None|none|string|list|z?set|hash|stream)$/;

/** Assigns output to a block of commands that were all entered before the first reply appeared. */
export function matchBlock(lines: readonly string[], section: Section): Block {
  const { commands, first, end, mayBeTypeAhead } = section;
  const isDelimited = lines.slice(first, end).some((line) => beginsCliReply(line) || DELIMITED.test(line));
  if (!isDelimited) return matchRawLines(lines, section);
  const readings = splitReplies(lines, section);
  const candidates = mayBeTypeAhead && readings.length === 1 ? commands.slice(0, 1) : commands;
  // Replies may be missing. A match is certain only if the earliest and latest possible commands are the same.
  const earliest = align(candidates, readings);
  const latest = align(candidates.toReversed(), readings.toReversed()).toReversed();
  const replies = commands.map((_, at) => (earliest[at] === latest[at] ? earliest[at] : undefined));
  // After a blank line, a further reply may simply have been pasted without its command.
  const hasSeveralReplies =
    readings.length > 1 && earliest.length > 0 && lines[readings[1]!.values[0]!.line - 1]?.trim() !== '';
  return {
    replies,
    hasSeveralReplies,
    isAmbiguous: replies.filter(Boolean).length < readings.length,
    end: readings.at(-1)?.end ?? first,
  };
}

function splitReplies(lines: readonly string[], { commands, first, end }: Section): Reading[] {
  const readings: Reading[] = [];
  for (let at = first; at < end;) {
    const text = lines[at]!.trim();
    if (readings.length >= commands.length && !beginsCliReply(text) && !isQuoted(text)) break;
    const reading = isNoise(text) ? undefined : parseDelimited(lines, at, end, commands[0]);
    if (reading) for (const value of reading.values) readings.push({ ...reading, values: [value] });
    at = reading?.end ?? at + 1;
  }
  return readings;
}

const parseDelimited: FormatParser = (lines, at, end, command) => {
  const text = lines[at]!.trim();
  if (isQuoted(text) || BARE_REPLY.test(text)) return oneLine(parseNullable(text, at, command));
  const scalar = parseMarkedScalar(lines, at, end, command);
  if (scalar) return scalar;
  if (text.startsWith('"')) return parseTable(lines, at, at + 1);
  return beginsCliReply(text) ? parseNumbered(lines, at, end) : parseLiteral(lines, at, end);
};

/** Gives each reply to the first remaining command that could return it. Returns nothing if any reply is left over. */
function align(commands: readonly Command[], readings: readonly Reading[]): (Reading | undefined)[] {
  let next = 0;
  const aligned = commands.map(({ words }) => {
    const value = readings[next]?.values[0];
    return value && canReturn(words, value) ? readings[next++] : undefined;
  });
  return next === readings.length ? aligned : [];
}

function canReturn(words: readonly string[], value: Value): boolean {
  if (value.kind === 'error') return true;
  const shape = shapeOf(words);
  if (shape === 'count' && isWord(value) && hasRemark(toText(value.bytes))) return true;
  if (shape === 'count' || /^zscore$/i.test(words[0] ?? ''))
    return isNumeric(value) || (isNil(value) && /rank|pos|score/i.test(words[0]!));
  if (shape === 'value' || writtenBy(words)) return isWord(value);
  if (!isList(value))
    return countElements(words) === undefined && (isDict(value) || shape === 'any' || shape === 'report');
  const { items } = value;
  if (items.length !== (countElements(words) ?? items.length)) return false;
  if (/^time$/i.test(words[0] ?? '')) return isLarge(items[0]) && isNumeric(items[1]) && !isLarge(items[1]);
  if (/^x(?:rev)?range$/i.test(words[0] ?? '')) return items.every(isList);
  const isFlatRange = shape === 'scored' && /range/i.test(words[0]!) && items.every(isWord);
  return !isFlatRange || items.every((item, at) => at % 2 === 0 || isNumeric(item) || item.kind === 'gap');
}

/** Returns the number of elements in a command's reply, if the command alone determines it. */
function countElements(words: readonly string[]): number | undefined {
  if (returnsScalar(words)) return 1;
  if (/^time$/i.test(words[0] ?? '')) return 2;
  return /^(?:hmget|zmscore)$/i.test(words[0] ?? '') ? words.length - 2 : undefined;
}

/** Raw output has no delimiters, so it can be divided only if at most one reply has an unknown length. */
function matchRawLines(lines: readonly string[], section: Section): Block {
  const { commands } = section;
  const output = findRawOutput(lines, section);
  const filled = output.findLastIndex((word) => !isNil(word)) + 1;
  const end = (output.at(-1)?.line ?? section.first - 1) + 1;
  const unmatched: Block = {
    replies: commands.map(() => undefined),
    isAmbiguous: filled > 0,
    hasSeveralReplies: filled > (countElements(commands.at(-1)!.words) ?? Infinity) && output[0]?.kind !== 'error',
    end,
  };
  const counts = commands.map(({ words }) => countElements(words));
  const unknown = counts.filter((count) => count === undefined).length;
  const known = counts.reduce((sum: number, count) => sum + (count ?? 0), 0);
  // A blank line is nil, so trailing blank lines are ambiguous when the last reply could end with one.
  const last = commands.at(-1)!.words;
  const mayEndBlank = counts.at(-1) !== undefined && shapeOf(last) !== 'count' && !/^(?:time|type)$/i.test(last[0]!);
  const fits =
    unknown === 0 ? filled <= known && known <= output.length : unknown === 1 && filled > known && !mayEndBlank;
  if (filled === 0 || !fits || output.some(({ kind }) => kind === 'error')) return unmatched;
  let next = 0;
  const values = commands.map(({ words }, at) =>
    toRawReply(words, output.slice(next, (next += counts[at] ?? filled - known))),
  );
  if (!values.every((value, at) => canReturn(commands[at]!.words, value))) return unmatched;
  return { ...unmatched, replies: values.map((value) => ({ values: [value], end })), isAmbiguous: false };
}

function findRawOutput(lines: readonly string[], { commands, first, end }: Section): Word[] {
  const output: Word[] = [];
  const startsWithCount = shapeOf(commands[0]!.words) === 'count';
  // The empty string after the final line break is not a line of output.
  const last = end === lines.length && lines.at(-1) === '' ? end - 1 : end;
  for (let line = first; line < last; line += 1) {
    const text = lines[line]!.trim();
    if (text === '') {
      if (output.length > 0 || !startsWithCount) output.push({ kind: 'nil', bytes: '', line });
    } else if (parseMarkedScalar(lines, line, end)?.values[0]?.kind === 'error')
      output.push({ kind: 'error', bytes: '', line });
    else if (isNoise(text)) continue;
    else if (!isProse(text) && !isCode(text)) output.push({ kind: 'text', bytes: toBytes(text), line });
    else if (output.some((word) => !isNil(word))) break;
  }
  return output;
}

function toRawReply(words: readonly string[], items: readonly Word[]): Value {
  const first = items[0] ?? { kind: 'nil', bytes: '', line: 0 };
  if (returnsScalar(words)) return first;
  if (countElements(words) === undefined && items.every(isNil)) return listOf([]);
  const isEntry = shapeOf(words) === 'stream' && /^\d+-\d+$/.test(first.bytes);
  return isEntry ? listOf([listOf(items)]) : listOf(items);
}
