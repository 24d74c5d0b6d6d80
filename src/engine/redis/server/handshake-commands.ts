import { repeated, SYNTAX_ERROR } from '../protocol/errors.ts';
import { parseInteger } from '../numbers/integer.ts';
import { ErrorReply, OK, Status, type Reply } from '../protocol/reply.ts';
import { REDIS_VERSION } from '../version.ts';
import { checkClientName } from './client-commands.ts';
import type { ConnectionCommandTable, ConnectionContext } from './context.ts';
import { RESP2 } from './protocol.ts';

const NO_PROTOCOL_VERSION = new ErrorReply('ERR Protocol version is not an integer or out of range');
const UNSUPPORTED_PROTOCOL = new ErrorReply('NOPROTO unsupported protocol version');
const NO_PASSWORD = new ErrorReply(
  'ERR AUTH <password> called without any password configured for the default user. Are you sure your configuration is correct?',
);
const WRONG_PASSWORD = new ErrorReply('WRONGPASS invalid username-password pair or user is disabled.');

/** Connection set-up and teardown. The only user is `default`, with no password. */
export const handshakeCommands: ConnectionCommandTable = {
  hello: {
    arity: -1,
    run(connection, [version, ...options]) {
      const wanted = version === undefined ? connection.protocol.version : parseInteger(version, NO_PROTOCOL_VERSION);
      const protocol = connection.server.protocols.find((known) => known.version === wanted);
      if (!protocol) throw UNSUPPORTED_PROTOCOL;
      applyHelloOptions(connection, options);
      connection.protocol = protocol;
      return Object.entries({
        server: 'redis',
        version: REDIS_VERSION,
        proto: protocol.version,
        id: connection.id,
        mode: 'standalone',
        role: 'master',
        modules: [],
      }).flatMap(([field, value]): Reply[] => [field, value]);
    },
  },
  auth: {
    arity: -2,
    run(_, [user = '', ...rest]) {
      if (rest.length > 1) throw SYNTAX_ERROR;
      if (rest.length === 0) throw NO_PASSWORD;
      authenticate(user);
      return OK;
    },
  },
  reset: {
    arity: 1,
    immediate: true,
    whileSubscribed: true,
    run(connection) {
      connection.transaction = undefined;
      connection.watched.clear();
      connection.subscriptions.clear();
      connection.protocol = RESP2;
      connection.database = 0;
      connection.names.client = '';
      return new Status('RESET');
    },
  },
  quit: { arity: -1, immediate: true, whileSubscribed: true, run: () => OK },
};

/** Parses every option before applying any, so a failed `HELLO` changes nothing. @throws {ErrorReply} */
function applyHelloOptions(connection: ConnectionContext, options: readonly string[]): void {
  let user: string | undefined;
  let name = connection.names.client;
  for (let i = 0; i < options.length;) {
    const [option = '', first, second] = options.slice(i);
    if (option.toLowerCase() === 'auth' && first !== undefined && second !== undefined) {
      user = first;
      i += 3;
    } else if (option.toLowerCase() === 'setname' && first !== undefined) {
      name = checkClientName(first);
      i += 2;
    } else {
      throw new ErrorReply(`ERR Syntax error in HELLO option '${repeated(option)}'`);
    }
  }
  if (user !== undefined) authenticate(user);
  connection.names.client = name;
}

/** @throws {ErrorReply} unless the user is `default`, who accepts any password */
function authenticate(user: string): void {
  if (user !== 'default') throw WRONG_PASSWORD;
}
