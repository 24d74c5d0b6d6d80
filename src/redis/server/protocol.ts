import type { Reply } from '../protocol/reply.ts';
import { encodeReply } from '../protocol/resp.ts';

/** How a server writes to a client, who chooses with `HELLO`. */
export interface Protocol {
  readonly version: bigint;
  /**
   * Encodes a reply.
   * @param nilArray which nil `null` is, where there are two
   * @param words the command that is answered
   */
  readonly encode: (reply: Reply, nilArray?: boolean, words?: readonly string[]) => string;
  /** Encodes what is no reply to a command: a message, or that a subscription has changed. */
  readonly push: (message: Reply[]) => string;
}

export const RESP2: Protocol = { version: 2n, encode: encodeReply, push: (message) => encodeReply(message) };
