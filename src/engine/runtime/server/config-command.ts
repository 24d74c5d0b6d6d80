import {
  configCommands,
  ErrorReply,
  matchesGlob,
  OK,
  pairs,
  type ConnectionCommand,
  type ConnectionContext,
  type Reply,
} from '#engine/redis/index.ts';
import type { Notify } from './differences.ts';

const POLICIES = [
  'volatile-lru',
  'volatile-lfu',
  'volatile-random',
  'volatile-ttl',
  'allkeys-lru',
  'allkeys-lfu',
  'allkeys-random',
  'noeviction',
];

/** Common settings that Redis lets a client change, and why each does nothing here. */
const WITHOUT_EFFECT: readonly (readonly [RegExp, string])[] = [
  [/^maxmemory(?:-policy|-samples)?$/, 'it has no memory limit and never evicts keys'],
  [/^(?:appendonly|appendfsync|save|stop-writes-on-bgsave-error)$/, 'it never saves to disk'],
  [/^notify-keyspace-events$/, 'it sends no keyspace notifications'],
  [/^(?:timeout|tcp-keepalive|maxclients|requirepass)$/, 'it accepts every connection and keeps it open'],
  [/^(?:hz|slowlog-log-slower-than|slowlog-max-len|lua-time-limit|busy-reply-threshold)$/, 'commands take no time'],
  [/^stream-node-max-(?:bytes|entries)$/, 'the size of a stream node is fixed'],
];

const config = configCommands.config!;

/** `CONFIG` for programs that change settings as they start. */
export function createConfigCommand(notify: Notify): ConnectionCommand {
  function read(connection: ConnectionContext, patterns: readonly string[]): [string, string][] {
    return pairs(config.run(connection, ['get', ...patterns]) as Reply);
  }

  function get(connection: ConnectionContext, patterns: readonly string[]): Reply {
    const found = read(connection, patterns);
    for (const pattern of patterns)
      if (pattern.includes('*') || !found.some(([name]) => matchesGlob(pattern.toLowerCase(), name)))
        notify(
          `The lab has only a few of Redis’s settings, so \`CONFIG GET ${pattern}\` may return more on a real server.`,
        );
    return found.flat();
  }

  function set(connection: ConnectionContext, args: readonly string[]): Reply {
    if (args.length % 2 !== 0) throw new ErrorReply('ERR syntax error');
    const current = new Map(read(connection, ['*']));
    const notices: string[] = [];
    for (const [name, value] of pairs(args.map((word) => word.toLowerCase()))) {
      const reason = WITHOUT_EFFECT.find(([pattern]) => pattern.test(name))?.[1];
      if (!reason) {
        if (!current.has(name))
          notify(`The lab has only a few of Redis’s settings, so a real server may accept \`CONFIG SET ${name}\`.`);
        return config.run(connection, ['set', name, value]) as Reply;
      }
      if (name === 'maxmemory-policy' && !POLICIES.includes(value)) {
        const problem = `argument(s) must be one of the following: ${POLICIES.join(', ')}`;
        throw new ErrorReply(`ERR CONFIG SET failed (possibly related to argument '${name}') - ${problem}`);
      }
      if (current.get(name) !== value)
        notices.push(`\`CONFIG SET ${name}\` replied OK but changed nothing in the lab, because ${reason}.`);
    }
    for (const notice of notices) notify(notice);
    return OK;
  }

  return {
    ...config,
    run(connection, args) {
      const subcommand = args[0]?.toLowerCase();
      if (subcommand === 'get') return get(connection, args.slice(1));
      return subcommand === 'set' ? set(connection, args.slice(1)) : config.run(connection, args);
    },
  };
}
