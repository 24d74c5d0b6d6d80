export { Budget, BudgetSpent } from './budget.ts';
export { readAll } from './read-all.ts';
export { Redis, type RedisOptions } from './redis.ts';
export { Simulator, type SimulatorOptions } from './simulator.ts';
export { blockingCommands } from './commands/blocking.ts';
export { queueCommands } from './commands/queue.ts';
export { ErrorReply, pairs, scoredMembers, Status, type Reply, type Send } from './protocol/reply.ts';
export type { ScoredMember } from './structures/ordered-members.ts';
export { toBytes, toPlainText, toText } from './protocol/bytes.ts';
export {
  formatCommand,
  formatReply,
  grouped,
  quote,
  shortCommand,
  shortReply,
  type PrintLimits,
} from './protocol/cli.ts';
export { isRedisCommand } from './commands/real-commands.ts';
export { seededRandom } from './numbers/random.ts';
export { splitArgs } from './protocol/split-args.ts';
export { contentOf, type Content } from './structures/value.ts';
export { WatchedKeys } from './structures/watched-keys.ts';
