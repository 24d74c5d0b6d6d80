import type { Command } from '../commands/command.ts';
import { isNoise } from '../noise.ts';
import { returnsScalar } from '../shape.ts';
import { numberIn } from '../text.ts';
import { isNumbered } from './numbered.ts';
import { isTypedScalar } from './scalar.ts';

/** An opening bracket, possibly after a type name: `Job {`. */
const OPENING = /^\s*(?:=>? )?(?:[[{%]|[\w.]+ ?[[{(]$)/;
/** Requires a quote, a type or nesting, because people number their questions too. */
const FIRST_ELEMENT = /^\s*1[)~#] +(?:["(]|\d+[)~#] )/;

/** Whether a reply could start at this line, regardless of what precedes it. */
export const beginsReply = (line: string): boolean =>
  isNumbered(line) || OPENING.test(line) || isTypedScalar(line) || numberIn(line.trim()) !== undefined;

/** Whether a line starts a reply in redis-cli's terminal format. */
export const beginsCliReply = (line: string): boolean => FIRST_ELEMENT.test(line) || isTypedScalar(line);

/** Returns the first line of a command's reply, skipping any banner or warning above it. */
export function findReplyStart(lines: readonly string[], first: number, end: number, { words }: Command): number {
  const isScalar = returnsScalar(words);
  for (let at = first; at < end; at += 1) {
    const text = lines[at]!;
    if (beginsCliReply(text) || (isScalar && text.startsWith('"'))) return at;
    if (at > first && text.trim() === '') break;
    if (/^\s*(?:["[{]|\d+[)~#] )/.test(text) && !isNoise(text)) break;
  }
  return first;
}
