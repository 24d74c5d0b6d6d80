import { ReplyDecoder, type Reply } from '#engine/redis/index.ts';
import type { Request } from '../gate.ts';

/** The commands whose replies can be pairs in RESP3, but are one flat list in RESP2. */
const PAIRED = /^(?:CONFIG|HELLO|HGETALL|HRANDFIELD|Z(?!MPOP|SCAN)\w+)$/i;

/**
 * A reply in RESP2's shape, whichever protocol carried it, because that is what ioredis gives the code by default and
 * what a script sees. Undefined while the command is blocked.
 */
export function readReply({ name, queued, reply: bytes }: Request): Reply | undefined {
  if (bytes === undefined) return undefined;
  const [reply = null] = new ReplyDecoder().decode(bytes);
  if (name !== 'EXEC' || !Array.isArray(reply)) return flattenPairs(name, reply);
  return reply.map((each, index) => flattenPairs(queued?.[index]?.[0] ?? '', each));
}

const flattenPairs = (name: string, reply: Reply): Reply =>
  PAIRED.test(name) && Array.isArray(reply) ? reply.flat() : reply;
