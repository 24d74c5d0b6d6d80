import { findByName, fitsArity, splitArgs, toBytes, type Callable } from '#engine/redis/index.ts';
import { hasLoginOption, hasShellSyntax } from './shell-syntax.ts';

/** Replaces a line that is left out of a link, where a command has to take its place. */
export const LEFT_OUT = '(left out)';

type Table = Readonly<Record<string, Callable>>;

const SET_OPTION = /^(?:nx|xx|get|keepttl|[ep]x(?:at)?)$/i;
/** These have no `write` flag, but can still change the keys or what a later command does. */
const HAS_EFFECT = /^(?:eval|script|watch)/i;

/**
 * Whether a typed line may go into a link: it must call one of the given commands, though it may do so wrongly. Any
 * other line could be a login, a setting or a bare password.
 * @param table the simulator's commands that work on data
 */
export function isShareable(words: readonly string[], table: Table): boolean {
  const [name = '', first] = words;
  const command = findByName(table, name);
  if (!command) return false;
  if (first === undefined) return true;
  if (isIdleShellLine(words, command)) return false;
  if (command.subcommands) return findByName(command.subcommands, first) !== undefined;
  // Some lines only start like a command: `TYPE = x`, `set PASSWORD=x` or `exec redis-server --requirepass x`.
  return fitsArity(command, words) || (command.arity !== 1 && !first.includes('='));
}

/**
 * Whether the words look like a shell's and can't have changed a key. A log doesn't record quotes, so words that may
 * have written something count as data.
 */
function isIdleShellLine(words: readonly string[], command: Callable): boolean {
  const [name = '', , , option] = words;
  const line = words.map((word) => (/^[^\s"']+$/.test(word) ? word : '""')).join(' ');
  const isRefused = !fitsArity(command, words) || (/^set$/i.test(name) && !SET_OPTION.test(option ?? 'nx'));
  if (isRefused) return hasShellSyntax(line);
  return !('write' in command) && !HAS_EFFECT.test(name) && hasLoginOption(line);
}

/** Whether a line is a shell command that a link would take for data. Only its quotes can tell, so it must not be run. */
export function passesForData(line: string, table: Table): boolean {
  return hasShellSyntax(line) && isShareable(splitArgs(toBytes(line)) ?? [], table);
}
