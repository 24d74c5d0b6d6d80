import { matchesGlob } from '../arguments/glob.ts';
import { ErrorReply } from '../protocol/reply.ts';
import { Encoded, type ConnectionCommand, type ConnectionCommandTable } from './connection-command.ts';
import type { Connection } from './connection.ts';
import { RESP2 } from './protocol.ts';

/** What a client listens to. */
export class Subscriptions {
  readonly channels = new Set<string>();
  readonly patterns = new Set<string>();

  get count(): number {
    return this.channels.size + this.patterns.size;
  }

  clear(): void {
    this.channels.clear();
    this.patterns.clear();
  }

  /** What a client gets of one message: it, and it again for each pattern that the channel matches. */
  messagesOf(channel: string, message: string): string[][] {
    const matching = [...this.patterns].filter((pattern) => matchesGlob(pattern, channel));
    return [
      ...(this.channels.has(channel) ? [['message', channel, message]] : []),
      ...matching.map((pattern) => ['pmessage', pattern, channel, message]),
    ];
  }
}

/** Sends a message to all who listen. @returns how often it was sent */
export function publish(connections: Iterable<Connection>, channel: string, message: string): number {
  let count = 0;
  for (const connection of connections) {
    for (const words of connection.subscriptions.messagesOf(channel, message)) {
      connection.push(connection.protocol.push(words));
      count += 1;
    }
  }
  return count;
}

/** Listening to channels (`src/pubsub.c`), for a server whose clients have something to tell each other. */
export const channelCommands: ConnectionCommandTable = {
  subscribe: subscription('subscribe', 'channels', 'add'),
  psubscribe: subscription('psubscribe', 'patterns', 'add'),
  unsubscribe: subscription('unsubscribe', 'channels', 'delete'),
  punsubscribe: subscription('punsubscribe', 'patterns', 'delete'),
  ping: {
    arity: -1,
    whileListening: true,
    run({ protocol, server, subscriptions }, words) {
      const reply = server.redis.run(['ping', ...words]);
      const isMessage = subscriptions.count > 0 && protocol === RESP2 && !(reply instanceof ErrorReply);
      return isMessage ? ['pong', words[0] ?? ''] : reply;
    },
  },
};

/** A command that has a reply for each name; without names one ends all subscriptions of its kind. */
function subscription(word: string, kind: 'channels' | 'patterns', change: 'add' | 'delete'): ConnectionCommand {
  return {
    arity: change === 'add' ? -2 : -1,
    whileListening: true,
    run({ protocol, subscriptions }, names) {
      const known = subscriptions[kind];
      const all = known.size > 0 ? [...known] : [null];
      const replies = (names.length > 0 ? names : all).map((name) => {
        if (name !== null) known[change](name);
        return protocol.push([word, name, subscriptions.count]);
      });
      return new Encoded(replies.join(''));
    },
  };
}
