import type { ParsedInput } from '../../parse/input.ts';
import type { Policy } from './policy.ts';
import { rebuildReply } from './reply.ts';
import { rebuildServerFacts, rebuildSnapshot } from './snapshot.ts';

/** Builds a new input from typed values. Parse problems quote the text and connections name hosts, so both are dropped. */
export function rebuildInput({ snapshots, messages, paste }: ParsedInput, policy: Policy): ParsedInput {
  return {
    snapshots: snapshots.map((snapshot) => rebuildSnapshot(snapshot, policy)),
    messages: { messages: messages.messages, server: rebuildServerFacts(messages.server, policy) },
    paste: {
      replies: paste.replies.flatMap((reply) => (policy.includes(reply) && rebuildReply(reply, policy)) || []),
      problems: [],
      time: paste.time ? policy.number(paste.time, 'time') : undefined,
    },
  };
}
