/** The Redis 7.2 simulator: commands, data structures, the protocol and a server without a transport. */
export { matchesGlob } from './arguments/glob.ts';
export { Budget, BudgetSpent, BYTES_PER_UNIT } from './budget.ts';
export { blockingCommands } from './commands/blocking.ts';
export {
  findByName,
  fitsArity,
  refusalOf,
  type Callable,
  type Command,
  type CommandTable,
  type Context,
} from './commands/command.ts';
export { commands, dataCommands } from './commands/index.ts';
export { queueCommands } from './commands/queue.ts';
export { isRedisCommand, REDIS_COMMANDS } from './commands/real-commands.ts';
export { setCommands } from './commands/set.ts';
export { withSubcommands, type Subcommands } from './commands/subcommands.ts';
export { parseIndex, readShortInteger } from './numbers/integer.ts';
export { seededRandom } from './numbers/random.ts';
export { formatScore, parseDouble } from './numbers/score.ts';
export { fromByteArray, toByteArray, toBytes, toPlainText, toText } from './protocol/bytes.ts';
export {
  formatCommand,
  formatReply,
  grouped,
  quote,
  shortCommand,
  shortReply,
  type PrintLimits,
} from './protocol/cli.ts';
export { monitoredAt, monitoredIn, monitoredText } from './protocol/monitor.ts';
export { ErrorReply, integerReply, OK, pairs, scoredMembers, Status, type Reply, type Send } from './protocol/reply.ts';
export { encodeCommand, ReplyDecoder } from './protocol/resp-client.ts';
export { RequestParser } from './protocol/resp.ts';
export { splitArgs } from './protocol/split-args.ts';
export { isHelp, typedLine, type TypedLine } from './protocol/typed-line.ts';
export { Redis } from './redis.ts';
export { anyCredentials } from './server/any-credentials.ts';
export { channelCommands } from './server/channel-commands.ts';
export { connectionCommands } from './server/command-table.ts';
export { configCommands } from './server/config-commands.ts';
export type { Client, Connection } from './server/connection.ts';
export type { ConnectionCommand, ConnectionCommandTable, ConnectionContext, Host } from './server/context.ts';
export { isHttp } from './server/http.ts';
export { RESP3 } from './server/resp3.ts';
export { Server } from './server/server.ts';
export { transactionCommands } from './server/transaction-commands.ts';
export { Simulator, type Effect } from './simulator.ts';
export { entriesOf, type Entry } from './structures/entries.ts';
export { Hash } from './structures/hash.ts';
export { Keyspace } from './structures/keyspace.ts';
export { List } from './structures/list.ts';
export type { ScoredMember } from './structures/ordered-members.ts';
export { SortedSet } from './structures/sorted-set.ts';
export { contentOf, type Content } from './structures/value.ts';
export { WatchedKeys } from './structures/watched-keys.ts';
export { REDIS_VERSION } from './version.ts';
