import { repeated } from '../protocol/errors.ts';
import { matchesGlob } from '../arguments/glob.ts';
import { ErrorReply, OK } from '../protocol/reply.ts';
import { withSubcommands, type Subcommands } from '../commands/subcommands.ts';
import type { ConnectionCommandTable, ConnectionContext } from './context.ts';

/** The Redis settings that also describe the simulator. All are read-only. */
const SETTINGS: Readonly<Record<string, string>> = {
  appendonly: 'no',
  databases: '16',
  maxmemory: '0',
  'maxmemory-policy': 'noeviction',
  save: '',
  'stream-node-max-bytes': '4096',
  'stream-node-max-entries': '100',
  timeout: '0',
};

const SUBCOMMANDS: Subcommands<ConnectionContext> = {
  get: {
    arity: -3,
    help: 'GET <pattern>\n    Return parameters matching the glob-like <pattern> and their values.',
    run: (_, patterns) =>
      Object.entries(SETTINGS)
        .filter(([name]) => patterns.some((pattern) => matchesGlob(pattern.toLowerCase(), name)))
        .flat(),
  },
  set: {
    arity: -4,
    help: 'SET <directive> <value>\n    Set the configuration <directive> to <value>.',
    run(_, [name = '']) {
      if (Object.hasOwn(SETTINGS, name.toLowerCase())) throw immutable(name);
      throw new ErrorReply(`ERR Unknown option or number of arguments for CONFIG SET - '${repeated(name)}'`);
    },
  },
  resetstat: {
    arity: 2,
    help: 'RESETSTAT\n    Reset statistics reported by the INFO command.',
    run: () => OK,
  },
};

function immutable(name: string): ErrorReply {
  return new ErrorReply(`ERR CONFIG SET failed (possibly related to argument '${name}') - can't set immutable config`);
}

/** `CONFIG`, for client libraries that check settings when they connect. */
export const configCommands: ConnectionCommandTable = {
  config: withSubcommands('CONFIG', SUBCOMMANDS),
};
