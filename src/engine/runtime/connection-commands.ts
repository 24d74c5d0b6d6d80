import {
  anyCredentials,
  ErrorReply,
  type ConnectionCommand,
  type ConnectionCommandTable,
  type Reply,
} from '#engine/redis/index.ts';

const HOST = '127.0.0.1';
const PORT = 6379;

function answerSubcommands(replies: Readonly<Record<string, Reply>>): ConnectionCommand {
  return {
    arity: -2,
    run: (_, [name = '']) =>
      Object.hasOwn(replies, name.toLowerCase())
        ? replies[name.toLowerCase()]!
        : new ErrorReply('ERR the lab simulates a single server'),
  };
}

/** Makes any credentials, sentinel or cluster setting lead to the one simulator. */
export const permissiveCommands: ConnectionCommandTable = {
  ...anyCredentials,
  sentinel: answerSubcommands({ 'get-master-addr-by-name': [HOST, String(PORT)], sentinels: [] }),
  cluster: answerSubcommands({ slots: [[0, 16_383, [HOST, PORT, 'lab']]], info: 'cluster_state:ok\r\n' }),
};
