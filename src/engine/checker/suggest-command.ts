import { findNearest } from '#lib/nearest.ts';
import { code } from '#lib/words.ts';
import { REDIS_COMMANDS } from '#engine/redis/index.ts';

const COMMANDS = REDIS_COMMANDS.filter((name) => !name.includes(' '));
const METHODS = [...COMMANDS, 'call', 'defineCommand', 'duplicate', 'pipeline'];

/** The usual names for a client, a pipeline or a transaction, and a chain of calls on one. */
const CLIENT = /(?:redis|client|conn|connection|pipe|pipeline|multi|transaction|\b(?:db|r|tx))\b(?:.*\))?$/i;

/**
 * Returns “Did you mean …?” if an error comes from a misspelt Redis command, and otherwise undefined.
 * @param source the reader's file, because a script's error doesn't name the command
 */
export function suggestCommand(message: string, source: string): string | undefined {
  const meant = findMethod(message) ?? findCommand(message, source);
  return meant && `Did you mean ${code(meant)}?`;
}

function findMethod(message: string): string | undefined {
  const [, receiver = '', name] = /(\S{0,100})\.(\w+) is not a function/.exec(message) ?? [];
  if (!name || METHODS.includes(name)) return undefined;
  // On any other object, a near miss such as `pop` is probably not meant as a command.
  return CLIENT.test(receiver) ? findNearest(name, METHODS) : COMMANDS.find((other) => other === name.toLowerCase());
}

function findCommand(message: string, source: string): string | undefined {
  const matches = message.includes('Unknown Redis command')
    ? source.matchAll(/redis\.p?call\(\s*['"](\w+)/g)
    : message.matchAll(/unknown command '(\w+)'/g);
  const name = [...matches].map((match) => match[1]!.toLowerCase()).find((word) => !COMMANDS.includes(word));
  return name && findNearest(name, COMMANDS)?.toUpperCase();
}
