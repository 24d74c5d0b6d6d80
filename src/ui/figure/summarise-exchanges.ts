import { formatReply, shortCommand, toText, type Reply } from '#engine/redis/index.ts';
import type { Exchange } from '#engine/replay/index.ts';

const MAX_COMMANDS = 2;
const MAX_ELEMENTS = 6;
const COMMAND_LIMITS = { elements: 10, bytes: 160 };

/** The last call of up to two key commands, in the order sent, each with a one-line reply. Falls back to the last command. */
export function summariseExchanges(
  exchanges: readonly Exchange[],
  keyCommands: readonly string[] = [],
): { readonly command: string; readonly reply: string }[] {
  const matches = keyCommands
    .map((name) => exchanges.findLastIndex(({ command }) => command[0] === name))
    .filter((index) => index !== -1)
    .slice(0, MAX_COMMANDS)
    .toSorted((a, b) => a - b)
    .map((index) => exchanges[index]!);
  return (matches.length > 0 ? matches : exchanges.slice(-1)).map(({ command, reply }) => ({
    command: shortCommand(command, COMMAND_LIMITS),
    reply: inlineReply(reply),
  }));
}

function inlineReply(reply: Reply): string {
  if (typeof reply === 'string') return toText(reply);
  if (typeof reply === 'number') return String(reply);
  if (!Array.isArray(reply) || reply.length === 0) return formatReply(reply);
  const shown = reply.slice(0, MAX_ELEMENTS).map(inlineReply).join(', ');
  return reply.length > MAX_ELEMENTS ? `${shown} and ${reply.length - MAX_ELEMENTS} more` : shown;
}
