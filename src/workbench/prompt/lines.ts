import { grouped } from '#engine/redis/index.ts';
import { pastedLines } from './pasted-lines.ts';
import { refuseCommands, refuseLua, type Refusal } from './refusals.ts';

/** What was typed or pasted, as commands. */
export interface Typed extends Partial<Refusal> {
  /** The words of each command, as byte strings. */
  readonly commands: readonly (readonly string[])[];
  /** Why what comes after them was not read. */
  readonly problem?: string;
  /** What was not read, where a reader can mend it. */
  readonly rest: string;
}

/** Of a longer text the beginning is read, and the rest is counted. */
export const MAX_LINES = 5_000;
const MAX_CHARS = 500_000;
const NO_COMMAND = 'No Redis commands found. Try one like ZCARD emq:mail:delayed.';
/** Nobody mends more than this in a field. */
const MAX_REST = 20_000;

/**
 * Reads commands, one a line, as redis-cli does; a line that starts with `#` is skipped. A quote that is still open at
 * the end of a line goes on in the next, so that a script can be pasted as it is. Of what redis-cli has shown on a
 * terminal the commands are read, and the replies are not.
 */
export function readLines(text: string): Typed {
  const unix = text.replaceAll(/\r{1,3}\n|\r/g, '\n');
  const beginning = unix.slice(0, MAX_CHARS).split('\n', MAX_LINES + 1);
  // The last line is one too many, or its end is missing.
  if (beginning.length > MAX_LINES || unix.length > MAX_CHARS) beginning.pop();
  const lines = pastedLines(beginning);
  const refusal = refuseLua(text) ?? refuseCommands(lines, beginning);
  if (refusal)
    return {
      ...refusal,
      problem: `Nothing was run. ${refusal.problem}`,
      commands: [],
      rest: text.length <= MAX_CHARS ? text : '',
    };
  const commands: (readonly string[])[] = [];
  for (const line of lines) {
    if (!line.commands) return { commands, ...unread(beginning, line.first) };
    commands.push(...line.commands.filter((words) => words.length > 0));
  }
  const left = countLines(unix) - beginning.length;
  if (left <= 0) {
    const isNothing = commands.length === 0 && beginning.some((line) => /^\s*[^\s#]/.test(line));
    return { commands, ...(isNothing && { problem: NO_COMMAND }), rest: isNothing ? mendable(text) : '' };
  }
  const taken = commands.length === 1 ? '1 command' : `${grouped(commands.length)} commands`;
  return {
    commands,
    problem: `The input is too long. Accepted ${taken} and skipped the last ${left === 1 ? 'line' : `${grouped(left)} lines`}.`,
    rest: '',
  };
}

function unread(lines: readonly string[], at: number): Pick<Typed, 'problem' | 'rest'> {
  const problem = `Line ${at + 1}: a closing quote is missing, or needs a space after it.`;
  const rest = lines.slice(at).join('\n');
  if (mendable(rest) !== '') return { problem, rest };
  return { problem: `${problem} That line and everything after it were skipped.`, rest: '' };
}

/** What is not too long for a field; else nothing. */
function mendable(rest: string): string {
  return rest.length <= MAX_REST ? rest : '';
}

function countLines(text: string): number {
  let lines = 1;
  for (let at = text.indexOf('\n'); at !== -1; at = text.indexOf('\n', at + 1)) lines += 1;
  return text.endsWith('\n') ? lines - 1 : lines;
}
