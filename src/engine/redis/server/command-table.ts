import { clientCommands } from './client-commands.ts';
import { configCommands } from './config-commands.ts';
import { describeCommands } from './describe-commands.ts';
import { handshakeCommands } from './handshake-commands.ts';
import { transactionCommands } from './transaction-commands.ts';
import type { ConnectionCommandTable } from './context.ts';

/** The connection commands that every server has. Pub/sub is optional, to keep it out of the browser bundle. */
export const connectionCommands: ConnectionCommandTable = {
  ...handshakeCommands,
  ...clientCommands,
  ...configCommands,
  ...transactionCommands,
  ...describeCommands,
};
