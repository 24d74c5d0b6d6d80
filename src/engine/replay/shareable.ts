import {
  Budget,
  BudgetSpent,
  ErrorReply,
  findByName,
  fitsArity,
  refusalOf,
  Simulator,
  splitArgs,
  toBytes,
  type Callable,
  type CommandTable,
} from '#engine/redis/index.ts';
import { hasCliLogin, hasLoginOption, hasShellSyntax } from './shell-syntax.ts';

/** Replaces a line that is left out of a link, where a command has to take its place. */
export const LEFT_OUT = '(left out)';

type Signatures = Readonly<Record<string, Callable>>;

/** These have no `write` flag, but can still change the keys or what a later command does. */
const HAS_EFFECT = /^(?:eval|script|watch)/i;
/** These errors say nothing about the arguments, so the command may have succeeded for the sender. */
const MISSING_KEY = /no such|to exist/i;
const TRIAL_UNITS = 10_000;

/**
 * Whether a typed line may go into a link: it must call one of the given commands, though it may do so wrongly. Any
 * other line could be a login, a setting or a bare password.
 * @param table the simulator's commands that work on data
 * @param others the commands for scripts and transactions, if they can be typed
 */
export function isShareable(words: readonly string[], table: CommandTable, others: Signatures = {}): boolean {
  const [name = '', first] = words;
  const command = findByName(table, name) ?? findByName(others, name);
  if (!command) return false;
  if (first === undefined) return true;
  if (isIdleShellLine(words, command, table)) return false;
  if (command.subcommands) return findByName(command.subcommands, first) !== undefined;
  // Some lines only start like a command: `TYPE = x`, `set PASSWORD=x` or `exec redis-server --requirepass x`.
  return fitsArity(command, words) || (command.arity !== 1 && !first.includes('='));
}

/**
 * Whether the words look like a shell's and can't have changed a key. A log doesn't record quotes, so words that may
 * have written something count as data.
 */
function isIdleShellLine(words: readonly string[], command: Callable, table: CommandTable): boolean {
  // A shell expands `$(…)` even in quotes.
  const line = words.map((word) => (/^[^\s"']+$|^\$\(/.test(word) ? word : '""')).join(' ');
  if (!hasShellSyntax(line)) return false;
  const isRead = !('write' in command) && !HAS_EFFECT.test(words[0]!);
  return (isRead && hasLoginOption(line)) || isRejected(words, command, table);
}

/** Whether Redis rejects a command whatever the keys hold. A log has no replies, so this tries it on an empty Redis. */
function isRejected(words: readonly string[], command: Callable, table: CommandTable): boolean {
  const [name = '', , keyCount = ''] = words;
  if (refusalOf(command, words)) return true;
  if (!findByName(table, name)) return /^eval/i.test(name) && !/^\d+$/.test(keyCount);
  try {
    const reply = new Simulator({ commands: table, budget: new Budget(TRIAL_UNITS) }).run(words);
    return reply instanceof ErrorReply && !MISSING_KEY.test(reply.message);
  } catch (error) {
    if (error instanceof BudgetSpent) return false;
    throw error;
  }
}

/** Whether a link would take the login of a redis-cli call in this line for data. Only its quotes can tell, so it must not be run. */
export function passesForData(line: string, table: CommandTable, others?: Signatures): boolean {
  return hasCliLogin(line) && isShareable(splitArgs(toBytes(line)) ?? [], table, others);
}
