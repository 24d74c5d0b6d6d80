import { ErrorReply } from '../protocol/reply.ts';
import { Encoded, type ConnectionCommand, type ConnectionCommandTable, type ConnectionContext } from './context.ts';
import { RESP2 } from './protocol.ts';

/** Sends a message to every subscriber and returns the number of deliveries. */
export function publish(connections: Iterable<ConnectionContext>, channel: string, message: string): number {
  let count = 0;
  for (const connection of connections) {
    for (const words of connection.subscriptions.messagesOf(channel, message)) {
      connection.push(connection.protocol.push(words));
      count += 1;
    }
  }
  return count;
}

/** Pub/sub commands (`src/pubsub.c`). */
export const channelCommands: ConnectionCommandTable = {
  subscribe: subscription('subscribe', 'channels', 'add'),
  psubscribe: subscription('psubscribe', 'patterns', 'add'),
  unsubscribe: subscription('unsubscribe', 'channels', 'delete'),
  punsubscribe: subscription('punsubscribe', 'patterns', 'delete'),
  ping: {
    arity: -1,
    whileSubscribed: true,
    run({ protocol, server, subscriptions }, words) {
      const reply = server.redis.run(['ping', ...words]);
      const isMessage = subscriptions.count > 0 && protocol === RESP2 && !(reply instanceof ErrorReply);
      return isMessage ? ['pong', words[0] ?? ''] : reply;
    },
  },
};

/** Builds a command that replies once per name. With no names, it removes every subscription of its kind. */
function subscription(word: string, kind: 'channels' | 'patterns', change: 'add' | 'delete'): ConnectionCommand {
  return {
    arity: change === 'add' ? -2 : -1,
    whileSubscribed: true,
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
