import { isNoise } from '../noise.ts';
import { isReply, parseCommand, splitCommand, type Command } from './command.ts';

/** Consecutive commands, and the lines from `first` up to `end` that hold their output. */
export interface Section {
  readonly commands: readonly Command[];
  readonly first: number;
  readonly end: number;
  /** Whether the second command is repeated at the next prompt, so only the first may have run so far. */
  readonly mayBeTypeAhead?: boolean;
}

/** Commands, and the index of the line after them. */
type Typed = Pick<Section, 'commands' | 'end'>;

/** The longest here-document or continued command. */
const MAX_COMMAND_LINES = 40;
const MIN_TERMINAL_WIDTH = 60;
/** Lines that can appear between the commands of a block. */
const BETWEEN_COMMANDS = /^\s*(?:$|#|(?:echo|sleep)\b)/;

/** Splits a paste at its commands. The first section has none if the paste starts with other text. */
export function splitSections(lines: readonly string[]): readonly Section[] {
  const sections: Section[] = [];
  let commands: Command[] = [];
  let first = 0;
  for (let line = 0; line < lines.length; line += 1) {
    const found = isReply(lines[line]!) ? undefined : (parseHereDocument(lines, line) ?? parseCommandLine(lines, line));
    if (!found) continue;
    const sent = found.commands.filter(({ words, isOpaque }) => words.length > 0 || isOpaque);
    const between = lines.slice(first, line);
    if (commands.length === 0 || sent.length === 0 || !between.every((text) => BETWEEN_COMMANDS.test(text))) {
      sections.push({ commands, first, end: line });
      commands = [];
    } else if (between.length > 0) sent[0] = { ...sent[0]!, isSeparate: true };
    commands.push(...sent);
    first = found.end;
    line = first - 1;
  }
  sections.push({ commands, first, end: lines.length });
  return sections.map((section, at) => markTypeAhead(section, sections[at + 1]?.commands[0]));
}

/** Some terminals echo a pasted block at once, then show each later command again at its own prompt. */
function markTypeAhead(section: Section, next: Command | undefined): Section {
  const [first, second] = section.commands;
  if (!first || !second || second.isSeparate || !next?.isSeparate) return section;
  const isEcho = second.words.join(' ') === next.words.join(' ');
  return isEcho ? { ...section, mayBeTypeAhead: true } : section;
}

function parseHereDocument(lines: readonly string[], line: number): Typed | undefined {
  const [, delimiter] = /-cli\b.{0,200}<<-?\s*["']?(\w+)/.exec(lines[line]!) ?? [];
  if (delimiter === undefined) return undefined;
  const body = lines.slice(line + 1, line + 1 + MAX_COMMAND_LINES).map((text) => text.replace(/^(?:heredoc)?> /, ''));
  const count = body.indexOf(delimiter);
  if (count === -1) return undefined;
  return { commands: body.slice(0, count).map(splitCommand), end: line + count + 2 };
}

function parseCommandLine(lines: readonly string[], line: number): Typed | undefined {
  let text = lines[line]!;
  let end = line + 1;
  while (text.endsWith('\\') && end < lines.length && end < line + MAX_COMMAND_LINES) {
    text = `${text.slice(0, -1)} ${lines[end++]!.trim()}`;
  }
  if (isWrapped(text, lines[end])) text += lines[end++]!;
  const commands: Command[] = [];
  for (let command = parseCommand(text); command; command = command.next) commands.push(command);
  return commands.length > 0 ? { commands, end } : undefined;
}

/** Interactive replies start with punctuation, so a bare word below a long command is the rest of that command. */
function isWrapped(text: string, next = ''): boolean {
  const isLong = text.length >= MIN_TERMINAL_WIDTH && /^\s*\S+:\d+(?:\[\d+\])?> (?!type\b)\w+ \S/i.test(text);
  return isLong && /^[\w-][^"()[\]{}]*$/.test(next) && !isNoise(next) && parseCommand(next) === undefined;
}
