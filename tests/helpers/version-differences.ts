/**
 * Every known difference between the simulator (Redis 7.2) and the servers that the tests run against. Tests ask this
 * module instead of checking versions. Observed on Redis 7.0, 7.2 and 8.8 and on Valkey 9.1.
 */
import { createHash } from 'node:crypto';
import { ErrorReply, type Reply } from '#engine/redis/protocol/reply.ts';

/** Servers grouped by behaviour. Every Redis after 7.2 counts as `redis-8`. */
export type ServerFamily = 'redis-7.0' | 'redis-7.2' | 'redis-8' | 'valkey';

type Words = readonly string[];

interface Difference {
  readonly on: readonly ServerFamily[];
  /** Rewrites the server's error text as the simulator words it. */
  readonly reword?: (text: string, command: Words) => string;
  /** Matches commands that cannot be compared. The name and arguments are in lower case. */
  readonly command?: (name: string, args: Words) => boolean;
  /** Matches Lua test scripts that cannot be compared. */
  readonly script?: RegExp;
  /** Titles of dialogues that the server answers differently. */
  readonly dialogues?: readonly string[];
}

const OLDER = ['redis-7.0'] as const;
const NEWER = ['redis-8', 'valkey'] as const;
const VALKEY = ['valkey'] as const;
const SINCE_7_2 = ['redis-7.2', ...NEWER] as const;
const ALL = [...OLDER, ...SINCE_7_2] as const;
const INT64_MIN = '-9223372036854775808';

const DIFFERENCES = {
  // Redis 7.0

  /** Scores have 17 significant digits instead of the fewest that round-trip. */
  longScores: { on: OLDER },
  /** ZRANK and ZREVRANK have no WITHSCORE option. */
  noRankWithScore: { on: OLDER, command: (name, args) => /^z(rev)?rank$/.test(name) && args.length > 2 },
  /** The commands in {@link ADDED_IN_7_2} are missing. */
  fewerCommands: { on: OLDER },
  /** HELLO applies SETNAME even if a later AUTH fails. */
  eagerHello: { on: OLDER, dialogues: ['a failed HELLO keeps the old name'] },
  /** XSETID accepts an id below that of a deleted entry. */
  setIdIgnoresDeleted: { on: OLDER },
  /** A timeout that overflows is reported as negative. */
  timeoutOverflows: { on: OLDER },
  /** LPOS accepts the smallest 64-bit integer as a rank. */
  lposRange: { on: OLDER, command: (name, args) => name === 'lpos' && args.includes(INT64_MIN) },
  olderWording: {
    on: OLDER,
    reword: (text) =>
      text
        .replace('Unbalanced XREAD', "Unbalanced 'xread'")
        .replace('set_repl() requires two arguments', 'set_repl() requires one argument'),
  },

  // Redis 8 and Valkey

  /** There are more commands, and HELLO lists built-in modules. */
  moreCommands: { on: NEWER },
  /** Sorted sets use less memory per member. */
  compactSortedSets: { on: NEWER },
  /** Scans reject signed cursors and may reject unknown types. */
  strictScan: {
    on: NEWER,
    command: (name, args) =>
      /^[hsz]?scan$/.test(name) &&
      (!/^\d+$/.test(args[name === 'scan' ? 0 : 1] ?? '0') ||
        hasOption(args, /^type$/, /^(?!(string|list|z?set|hash|stream)$)/)),
    dialogues: ['a negative cursor is near the end of a scan'],
  },
  /** A skip list may treat a negative LIMIT offset as zero. */
  negativeOffset: {
    on: NEWER,
    command: (name, args) => /^z(rev)?range/.test(name) && hasOption(args, /^limit$/, /^-/),
  },
  /** XREAD accepts `+` for the last entry. */
  readLastEntry: { on: NEWER, command: (name, args) => name === 'xread' && args.includes('+') },
  /** LREM rejects the smallest 64-bit integer as a count. */
  lremRange: { on: NEWER, command: (name, args) => name === 'lrem' && args.includes(INT64_MIN) },
  /** Scripts have `os.clock` and may pass BLOCK to XREAD. */
  moreLua: { on: NEWER, script: /os\.clock|'os'|'xread','BLOCK'/ },
  /** cjson has an extra setting, which shows when its functions are listed. */
  moreCjson: { on: ['redis-8'], script: /pairs\(cjson\)|cjson\.new\(\).*pairs/ },
  newerWording: {
    on: NEWER,
    reword: (text) =>
      text
        .replace('Invalid log level', 'Invalid debug level')
        .replace("an ID, '+', or", 'an ID or')
        .replace(/^ERR unknown command '[^']*'$/, '$&, with args beginning with: '),
  },

  // Valkey

  /** Scores cannot be hexadecimal, and range bounds cannot start with a space. */
  strictFloats: {
    on: VALKEY,
    command: (name, args) => name.startsWith('z') && args.some((arg) => /^\(?(-?0x| \d)/.test(arg)),
  },
  /** ZADD picks the encoding from its longest member up front, and only a skip list keeps the sign of -0. */
  negativeZero: {
    on: VALKEY,
    command: (name, args) => name === 'zadd' && args.includes('-0') && args.some((arg) => arg.length > 64),
  },
  /** GETEX validates the expiry time before it looks up the key. */
  getexValidatesFirst: {
    on: VALKEY,
    command: (name, args) => name === 'getex' && hasOption(args, /^[ep]x(at)?$/, /^(?![1-9]\d{0,14}$)/),
  },
  /** An LTRIM that removes nothing does not count as a write for WATCH. */
  noOpTrimIsNoWrite: { on: VALKEY, dialogues: ['a value that is written again is a change'] },
  /** MULTI and WATCH are rejected inside a transaction with a different error. */
  nestedMulti: { on: VALKEY, dialogues: ['transactions do not nest, and are given up'] },
  /** CLIENT LIST and CLIENT UNBLOCK parse their arguments differently. */
  clientArguments: { on: VALKEY, dialogues: ['CLIENT says what is wrong with it'] },
  /** Lua tables iterate over string keys in a different order. (Generated programs sort their `fields`.) */
  tableOrder: { on: VALKEY, script: /\b(pairs(?!\(v\) do fields)|next|foreach|cjson\.encode|cmsgpack\.pack)\b/ },
  /** Help texts and the cmsgpack copyright line are rewritten. */
  rewrittenHelp: { on: VALKEY, script: /_COPYRIGHT/ },
  /** Script errors do not mention Redis or the script's SHA-1. */
  valkeyWording: {
    on: VALKEY,
    reword: (text, command) =>
      text
        .replace('argument for this call', 'argument for this redis lib call')
        .replace('Unknown command called', 'Unknown Redis command called')
        .replace('calling command from', 'calling Redis command from')
        .replace('Command arguments must', 'Lua redis lib command arguments must')
        .replace('This Valkey command', 'This Redis command')
        .replace(/\bserver(\.\w+\(\))/, 'redis$1')
        .replace(/^NOSCRIPT No matching script\.$/, '$& Please use EVAL.')
        .replace(' script: on ', () => ` script: ${scriptSha(command)}, on `),
  },

  // Bugs and build details that the simulator does not reproduce, even from Redis 7.2

  /** LSET takes the index modulo 2^32 on a short list. */
  lsetWraps: { on: SINCE_7_2, command: (name, [, index]) => name === 'lset' && Math.abs(Number(index)) >= 2 ** 31 },
  /** A sorted set can become a skip list sooner, which changes the undefined result of BYLEX on mixed scores. */
  earlySkipList: { on: SINCE_7_2 },
  /** ZSCAN may print 17 digits for the scores of a skip list. */
  longScanScores: { on: ALL },
  /** Some builds leave line breaks in script errors, which RESP does not allow. */
  lineBreaksInErrors: { on: ALL, reword: (text) => text.replaceAll(/[\r\n]/g, ' ') },
  /** The sign of the NaN from the logarithm of a negative number depends on the C library. */
  nanSign: { on: ALL, script: /math\.log\(\(*["']?-/ },
} satisfies Record<string, Difference>;

/** As `COMMAND LIST` names them. */
export const ADDED_IN_7_2: Words = ['waitaof', 'client|no-touch', 'client|setinfo', 'cluster|myshardid'];

/** Classifies a server from the text of `INFO server`. */
export function familyOf(info: string): ServerFamily {
  if (info.includes('valkey_version:')) return 'valkey';
  const [, major, minor] = /redis_version:(\d+)\.(\d+)/.exec(info) ?? [];
  const order = Number(major) - 7 || Number(minor) - 2;
  if (order === 0) return 'redis-7.2';
  return order < 0 ? 'redis-7.0' : 'redis-8';
}

/** The differences that apply to one family of servers. */
export class VersionDifferences {
  readonly #active: readonly Difference[];

  constructor(family: ServerFamily) {
    this.#active = Object.values<Difference>(DIFFERENCES).filter(({ on }) => on.includes(family));
  }

  has(name: keyof typeof DIFFERENCES): boolean {
    return this.#active.includes(DIFFERENCES[name]);
  }

  affectsCommand(words: Words): boolean {
    const [name = '', ...args] = words.map((word) => word.toLowerCase());
    return this.#active.some(({ command }) => command?.(name, args));
  }

  affectsScript(source: string): boolean {
    return this.#active.some(({ script }) => script?.test(source));
  }

  affectsDialogue(title: string): boolean {
    return this.#active.some(({ dialogues }) => dialogues?.includes(title));
  }

  /** Whether a line of the simulator's `HELP` output is missing or different on this server. */
  affectsHelpLine(line: string): boolean {
    if (this.has('rewrittenHelp')) return /Redis|MASTER|debug|behavior|lazyfree/i.test(line);
    return this.has('olderWording') && /NO-TOUCH|LRU\/LFU|Print this help/.test(line);
  }

  /** Rewrites an error message in Redis 7.2's wording. */
  rewordError(message: string, command: Words = []): string {
    return this.#active.reduce((text, { reword }) => reword?.(text, command) ?? text, message);
  }

  /** Drops a script's SHA-1 if this server omits it. For errors from EXEC or BullMQ, where it cannot be restored. */
  comparableError(message: string): string {
    return this.has('valkeyWording') ? message.replace(/(?<= script: )[0-9a-f]{40}, /, '') : message;
  }

  /** Rewords the errors in a reply, including those that a script caught and returned as strings. */
  rewordReply(reply: Reply, command: Words): Reply {
    if (reply instanceof ErrorReply) return new ErrorReply(this.rewordError(reply.message, command));
    if (Array.isArray(reply)) return reply.map((item) => this.rewordReply(item, command));
    const isCaughtError = typeof reply === 'string' && /^ERR .*$/.test(reply) && /^eval/i.test(command[0] ?? '');
    return isCaughtError ? this.rewordError(reply, command) : reply;
  }
}

function hasOption(args: Words, option: RegExp, value: RegExp): boolean {
  return args.some((arg, i) => option.test(args[i - 1] ?? '') && value.test(arg));
}

function scriptSha([name = '', script = '']: Words): string {
  return /^evalsha/i.test(name) ? script : createHash('sha1').update(script, 'latin1').digest('hex');
}
