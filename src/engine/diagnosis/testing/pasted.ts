import { ErrorReply, scoredMembers, pairs, Status, type Reply } from '#engine/redis/index.ts';
import type { Content, Paste } from '../parse/index.ts';

/** Runs commands and returns their replies as a parsed paste. */
export function pasted(call: (...words: string[]) => Reply, commands: readonly (readonly string[])[]): Paste {
  const replies = commands.map((command) => ({ command, content: contentOf(command, call(...command)) }));
  return { replies, problems: [] };
}

function contentOf([verb = '', ...args]: readonly string[], reply: Reply): Content {
  if (reply instanceof ErrorReply) return { kind: 'error', message: reply.message };
  if (reply === null || (Array.isArray(reply) && reply.length === 0)) return { kind: 'nothing' };
  if (reply instanceof Status) return { kind: 'value', value: reply.text };
  if (!Array.isArray(reply)) return { kind: 'value', value: String(reply) };
  if (args.includes('WITHSCORES')) return { kind: 'scored', entries: scoredMembers(reply) };
  if (verb === 'HGETALL') return { kind: 'fields', fields: new Map(pairs(reply)) };
  if (verb !== 'HMGET') return { kind: 'members', members: reply.map(String) };
  const found = reply.flatMap((value, at) => (value === null ? [] : [[args[at + 1]!, String(value)] as const]));
  return { kind: 'fields', fields: new Map(found) };
}
