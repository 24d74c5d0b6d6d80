import { findByName, fitsArity, type Callable } from '#engine/redis/index.ts';

/** Replaces a line that is left out of a link, where a command has to take its place. */
export const LEFT_OUT = '(left out)';

/**
 * Whether a typed line may go into a link: it must call one of the given commands, though it may do so wrongly. Any
 * other line could be a login, a setting or a bare password.
 * @param table the simulator's commands that work on data
 */
export function isShareable(words: readonly string[], table: Readonly<Record<string, Callable>>): boolean {
  const [name = '', first] = words;
  const command = findByName(table, name);
  if (!command) return false;
  if (first === undefined) return true;
  if (command.subcommands) return findByName(command.subcommands, first) !== undefined;
  // Some lines only start like a command: `TYPE = x`, `set PASSWORD=x` or `exec redis-server --requirepass x`.
  return fitsArity(command, words) || (command.arity !== 1 && !first.includes('='));
}
