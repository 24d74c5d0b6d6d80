import { shortCommand, shortReply } from '#engine/redis/index.ts';
import type { Exchange } from '#engine/replay/index.ts';

const MAX_EXCHANGES = 40;
const COMMAND_LIMITS = { elements: 24, bytes: 2_000 };
const REPLY_LIMITS = { elements: 14, bytes: 2_000 };

interface FormattedExchanges {
  /** How many earlier commands were omitted. */
  readonly before: number;
  readonly exchanges: readonly { readonly command: string; readonly reply: string }[];
}

/** Commands and replies as redis-cli prints them, truncated to a readable length. */
export function formatExchanges(exchanges: readonly Exchange[]): FormattedExchanges {
  const before = Math.max(exchanges.length - MAX_EXCHANGES, 0);
  return {
    before,
    exchanges: exchanges.slice(before).map(({ command, reply }) => ({
      command: shortCommand(command, COMMAND_LIMITS),
      reply: shortReply(reply, REPLY_LIMITS),
    })),
  };
}
