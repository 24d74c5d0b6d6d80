import { OK } from '../protocol/reply.ts';
import type { ConnectionCommandTable } from './context.ts';
import { handshakeCommands } from './handshake-commands.ts';

const hello = handshakeCommands.hello!;

/** Accepts every user and password, so that an application can keep the URL that it has. */
export const anyCredentials: ConnectionCommandTable = {
  auth: { arity: -2, run: () => OK },
  hello: {
    ...hello,
    run(connection, args) {
      const user = args.findIndex((word) => word.toLowerCase() === 'auth') + 1;
      return hello.run(connection, user > 0 && user < args.length ? args.with(user, 'default') : args);
    },
  },
};
