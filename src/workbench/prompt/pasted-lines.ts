import {
  findEchoedText,
  shellWords,
  splitPrompt,
  startsWithCommand,
  type PromptedLine,
} from '#engine/diagnosis/index.ts';
import { monitoredText, typedLine } from '#engine/redis/index.ts';
import { isDisguisedShellLine, SHELL_ADVICE } from '#engine/replay/index.ts';
import { readShellCalls, type ShellCalls } from './shell-calls.ts';

/** A line with commands on it, together with the lines that continue it. */
export interface PastedLine extends ShellCalls {
  /** The index of its first line, and of the line after its last. */
  readonly first: number;
  readonly end: number;
  /** Undefined if it has no prompt. */
  readonly prompt: string | undefined;
  /** What follows the prompt. */
  readonly text: string;
}

/** As MONITOR shows it. What the script does follows in lines of its own. */
const SCRIPT_CALL = /^"(?:eval|evalsha|fcall)(?:_ro)?"/i;
/** How an email or Markdown marks a quotation. */
const MARK = /^\s*>+ ?/;
/** Blank lines, comments and Markdown fences. */
const SKIPPED = /^\s*(?:$|#|\/\/|--\s|```|~~~)/;
/** How redis-cli begins to print a reply. */
const REPLY =
  /^\s*(?:\((?:integer|nil|error|double|true|false|empty [a-z ]+|\d+\.\d+s)\)|"(?:\\.|[^"\\])*"(?:…|\s*$)|\d+[)#~] |(?:OK|QUEUED|PONG)\s*$|Invalid argument\(s\)|Error: )/;
/** What redis-cli does without asking a server, and what ends its input in a shell. */
const OWN_COMMAND = /^\s*(?:exit|clear|connect|restart|EOF|:\w+)(?:\s|$)/i;

/**
 * Finds the lines that hold commands, and stops after the first whose quotes don’t match. If the text has prompts, the
 * lines without one are replies. Otherwise every line is a command unless it looks like a reply to one.
 */
export function pastedLines(pasted: readonly string[]): PastedLine[] {
  const isQuotation = pasted.every((line) => line.trim() === '' || MARK.test(line));
  const lines = isQuotation ? pasted.map((line) => line.replace(MARK, '')) : pasted;
  const prompts = new Set<string>();
  let found: PastedLine[] = [];
  let mayBeReply = isQuotation;
  for (let at = 0; at < lines.length; at += 1) {
    const text = lines[at]!;
    // A root shell’s prompt looks like a comment, but has a reply below it.
    const isRootPrompt = /^# \w+-cli /.test(text) && REPLY.test(lines[at + 1] ?? '');
    if ((SKIPPED.test(text) && !isRootPrompt) || (mayBeReply && REPLY.test(text))) continue;
    const split = findPrompt(text, prompts);
    if (split ? lines[at + 1]?.startsWith('Invalid argument(s)') : prompts.size > 0) continue;
    const isCommand = split !== undefined || startsWithCommand(text);
    const line = readLine(lines, at, split, isCommand ? endOfCommand(lines, at, split) : at + 1);
    if (split && (line.commands?.[0]?.length ?? 1) > 0) {
      // A selection often misses the first prompt, so earlier commands are kept.
      if (prompts.size === 0) found = found.filter((earlier) => earlier.refusal ?? startsWithCommand(earlier.text));
      prompts.add(split.prompt);
    }
    found.push(line);
    if (isCommand && !line.commands) break;
    mayBeReply ||= isCommand;
    at = line.end - 1;
  }
  return found;
}

/** Splits a line after its prompt. One that any program could show counts only if it is among the `known` prompts. */
function findPrompt(text: string, known: ReadonlySet<string>): PromptedLine | undefined {
  const monitored = monitoredText(text);
  if (monitored !== undefined) return { kind: 'redis', prompt: '', rest: SCRIPT_CALL.test(monitored) ? '' : monitored };
  const split = splitPrompt(text);
  switch (split?.kind) {
    case 'other':
      return known.has(split.prompt) ? split : undefined;
    case 'shell':
      return startsWithCommand(split.rest) && !/^(?:echo|time|sort) /.test(split.rest) ? split : { ...split, rest: '' };
    case 'call': {
      // “I ran redis-cli and got this” only mentions the program.
      const isProse =
        /^(?:\w+ ){2,}`?$/.test(split.prompt) && /^`? [a-z]/.test(split.rest) && !startsWithCommand(split.rest);
      return isProse ? { ...split, rest: '' } : split;
    }
    default:
      return split;
  }
}

function readLine(lines: readonly string[], first: number, split: PromptedLine | undefined, end: number): PastedLine {
  const text = [split?.rest ?? lines[first]!, ...lines.slice(first + 1, end)].join('\n');
  const line = { first, end, prompt: split?.prompt, text };
  const echoed = split?.kind === 'call' ? findEchoedText(split.prompt) : undefined;
  if (split?.kind === 'call') {
    const calls = readShellCalls(text);
    if (echoed === undefined || calls.commands?.[0]?.length !== 0) return { ...line, ...calls };
  }
  const command = echoed === undefined ? text.trim() : shellWords(echoed).words.join(' ');
  const { command: typed, words } = typedLine(OWN_COMMAND.test(command) ? '' : command);
  return { ...line, commands: words && [words], ...(isDisguisedShellLine(typed) && { refusal: SHELL_ADVICE }) };
}

/** Returns the index of the line after a command, which continues while a quote is open or after a shell’s `\`. */
function endOfCommand(lines: readonly string[], first: number, split: PromptedLine | undefined): number {
  let quote = openQuote(split?.rest ?? lines[first]!, '');
  let end = first + 1;
  const isContinued = (line: string): boolean => split?.kind === 'call' && line.endsWith('\\');
  while (quote !== '' || isContinued(lines[end - 1]!)) {
    const next = lines[end];
    if (next === undefined || (split && splitPrompt(next)?.prompt === split.prompt)) return first + 1;
    quote = openQuote(next, quote);
    end += 1;
  }
  return end;
}

/** Which quote is open at the end of a line, if any. @param quote the one that is open at its beginning */
function openQuote(line: string, quote: string): string {
  let open = quote;
  for (let at = 0; at < line.length; at += 1) {
    const char = line[at];
    if (open === '') {
      if (char === '#' && isComment(line, at)) return '';
      if ((char === '"' || char === "'") && line[at - 1] !== '\\') open = char;
    } else if (char === '\\' && (open === '"' || line[at + 1] === "'")) at += 1;
    else if (char === open) open = '';
  }
  return open;
}

/** Whether a comment begins at a `#`, as `typedLine` has it. */
function isComment(line: string, at: number): boolean {
  return line.slice(0, at).trim() === '' || /^\s#(?:\s|$)/.test(line.slice(at - 1, at + 2));
}
