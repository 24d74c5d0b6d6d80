import type { Reply } from '../protocol/reply.ts';
import { encodeReply } from '../protocol/resp.ts';

/** A RESP version, which the client selects with `HELLO`. */
export interface Protocol {
  readonly version: bigint;
  /**
   * Encodes a reply.
   * @param nilArray whether `null` is the nil array rather than the nil string
   * @param words the command being answered
   */
  readonly encode: (reply: Reply, nilArray?: boolean, words?: readonly string[]) => string;
  /** Encodes a push message: a published message or a subscription change. */
  readonly push: (message: Reply[]) => string;
}

export const RESP2: Protocol = { version: 2n, encode: encodeReply, push: (message) => encodeReply(message) };
