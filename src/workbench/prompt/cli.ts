import { ABORTED_EXEC, type Pitfall } from '#engine/diagnosis/index.ts';
import { DEFAULT_SETTINGS } from '#engine/runtime/index.ts';
import type { Scripting, Trace } from '#engine/lua/index.ts';
import {
  Budget,
  encodeCommand,
  ErrorReply,
  grouped,
  isHelp,
  isRedisCommand,
  Redis,
  REDIS_COMMANDS,
  ReplyDecoder,
  Server,
  shortCommand,
  shortReply,
  toText,
  type Connection,
  type PrintLimits,
  type Reply,
} from '#engine/redis/index.ts';
import { rebuild, type Action } from '#engine/replay/index.ts';
import { formatLine } from './format-line.ts';
import type { TableEntry } from './help.ts';
import { findPitfall } from './pitfalls.ts';
import { shorten } from './text.ts';

/** Where the clock of a playground starts, in Unix ms: as the clocks of the lessons' figures do. */
export const CLOCK_START = DEFAULT_SETTINGS.startTime;

/** One thing done, as the transcript shows it. Text, not bytes; what is long is cut, and says so. */
export type Line =
  | { readonly kind: 'at'; readonly now: number }
  | { readonly kind: 'note'; readonly text: string }
  | HelpLine
  | CommandLine;

export interface HelpLine {
  readonly kind: 'help';
  /** As it would be typed. */
  readonly command: string;
  /** What it asks about. */
  readonly topic: readonly string[];
  /** Undefined where the topic is no command of the simulator's. */
  readonly entry: TableEntry | undefined;
}

export interface CommandLine {
  readonly kind: 'command';
  /** As it would be typed. */
  readonly command: string;
  /** As redis-cli prints it. */
  readonly output: string;
  /** What is different here from a real server, one with other clients. */
  readonly remark: string | undefined;
  /** What may surprise the reader, although a real server does the same. */
  readonly pitfall?: Pitfall | undefined;
  /** Whether a script ran, just one, which can be stepped through. */
  readonly hasScript: boolean;
}

interface Answer {
  /** Undefined where the server has hung up. */
  readonly reply: Reply | undefined;
  readonly remark: string | undefined;
}

const MAX_NOTE = 2_000;
const COMMAND_LIMITS: PrintLimits = { elements: 100, bytes: 600 };
const REPLY_LIMITS: PrintLimits = { elements: 120, bytes: 20_000 };

/** Whose replies redis-cli prints as they are. */
const RAW = new Set(['info', 'client list', 'client info']);

/** Nobody pastes more. */
const MAX_SCRIPT_BYTES = 4_000_000;

const CLOSED = 'Error: Server closed the connection';

/**
 * What all that is done in a session may spend: what a slow machine works off in a few seconds, and 160 MB. A command
 * costs {@link UNITS_PER_COMMAND} beside what the simulator counts.
 */
const MAX_UNITS = 10_000_000;
const UNITS_PER_COMMAND = 100;

/** Formats a reply, or returns undefined to print it as redis-cli does. */
type Format = (words: readonly string[], reply: Reply) => string | undefined;

/** A redis-cli and the server it is connected to, with a clock of its own and no other client. */
export class Cli {
  readonly redis: Redis;
  /** In Unix ms. */
  now = CLOCK_START;
  /** The script that the last command ran, line by line; undefined where it ran none, or several. */
  trace: Trace | undefined;
  readonly #server: Server;
  readonly #scripting: Scripting | undefined;
  readonly #format: Format | undefined;
  readonly #decoder = new ReplyDecoder();
  #connection: Connection;
  #isClosed = false;
  /** What the server has sent and the client has not read. */
  #sent = '';

  /** @param scripting what runs Lua; without it there are no commands that do */
  constructor(scripting?: new () => Scripting, format?: Format) {
    this.#format = format;
    this.#scripting = scripting && new scripting();
    const now = (): number => this.now;
    this.redis = new Redis({ now, commands: this.#scripting?.commands ?? {}, budget: new Budget(MAX_UNITS) });
    this.#server = new Server(this.redis, { now, schedule: () => () => {} });
    this.#connection = this.#connect();
  }

  /** The commands that wait for EXEC; undefined outside a transaction. */
  get queued(): readonly (readonly string[])[] | undefined {
    return this.#connection.transaction?.commands;
  }

  get commandNames(): string[] {
    return this.#connection.commandNames;
  }

  /** What the simulator's table says of a command; undefined where it has none of that name. */
  tableEntry(name: string): TableEntry | undefined {
    const entry = this.#connection.command(name);
    return entry && { arity: entry.arity, isWrite: 'write' in entry, waits: 'wait' in entry };
  }

  /**
   * Does one thing of a session.
   * @throws {BudgetSpent} where the session may not do that much; it is of no use then
   */
  do({ name, args }: Action): Line {
    if (name === 'note') return { kind: 'note', text: shorten(String(args[0]), MAX_NOTE) };
    if (name === 'run') return this.#run(args.map(String));
    this.now = Number(args[0]);
    return { kind: 'at', now: this.now };
  }

  #run(words: readonly string[]): Line {
    this.redis.budget.spend(UNITS_PER_COMMAND);
    const command = shortCommand(words, COMMAND_LIMITS);
    const [name = '', ...rest] = words;
    if (isHelp(name)) {
      const topic = rest.map(toText);
      return { kind: 'help', command, topic, entry: this.tableEntry(topic[0] ?? '') };
    }
    const expected = findPitfall(words, this.queued ? undefined : this.redis.db);
    const ask = (): Answer => this.#ask(words);
    const { result, traces } = this.#scripting?.record(ask) ?? { result: ask(), traces: [] };
    this.trace = traces.length === 1 ? traces[0] : undefined;
    const { reply, remark } = result;
    const output = reply === undefined ? CLOSED : (this.#format?.(words, reply) ?? print(words, reply));
    const hasScript = (this.trace?.steps.length ?? 0) > 0;
    const isAborted = reply === null && /^exec$/i.test(name);
    const isApplied = reply !== null && !(reply instanceof ErrorReply);
    const pitfall = isAborted ? ABORTED_EXEC : isApplied ? expected : undefined;
    return { kind: 'command', command, output, remark, pitfall, hasScript };
  }

  #ask(words: readonly string[]): Answer {
    const name = words[0]?.toUpperCase();
    if (this.#isClosed) this.#connection = this.#connect();
    this.#connection.receive(encodeCommand(words));
    // RESET, or a new connection, changes the database without running a command in it.
    this.redis.databases.selected = this.#connection.database;
    const reply = this.#received();
    if (reply !== undefined) return { reply, remark: missing(words, reply) };
    if (!this.#connection.timeOut()) return { reply, remark: undefined };
    const remark = `${name} timed out immediately, because the playground has no other client that could unblock it.`;
    return { reply: this.#received(), remark };
  }

  #received(): Reply | undefined {
    const [reply] = this.#decoder.decode(this.#sent);
    this.#sent = '';
    return reply;
  }

  #connect(): Connection {
    this.#isClosed = false;
    return this.#server.connect({
      address: '127.0.0.1:0',
      send: (bytes) => {
        this.#sent += bytes;
      },
      hangUp: () => {
        this.#isClosed = true;
      },
    });
  }
}

/** A remark on a command that Redis has and the simulator has not, if this is one. */
function missing(words: readonly string[], reply: Reply): string | undefined {
  const isUnknown = reply instanceof ErrorReply && /^ERR unknown (?:sub)?command '/.test(reply.message);
  if (!isUnknown || !isRedisCommand(words)) return undefined;
  const withSubcommand = words.slice(0, 2).join(' ').toLowerCase();
  const name = REDIS_COMMANDS.includes(withSubcommand) ? withSubcommand : (words[0] ?? '');
  return `${name.toUpperCase()} is a Redis command, but the simulator doesn’t support it. Type HELP to see what is available.`;
}

function print(words: readonly string[], reply: Reply): string {
  const name = words.slice(0, 2).join(' ').toLowerCase();
  const isRaw = typeof reply === 'string' && (RAW.has(name) || RAW.has(name.split(' ')[0] ?? ''));
  if (isRaw) return toText(reply.slice(0, REPLY_LIMITS.bytes).replaceAll('\r\n', '\n').trimEnd());
  return shortReply(reply, REPLY_LIMITS);
}

/**
 * What a Redis holds as lines for redis-cli, typed, pasted or piped into it: on an empty server they make the same keys.
 * A key that expires has as long left there as it has here at `now`, for the real clock is another one.
 */
export function cliScript(redis: Redis, now: number): string {
  const expire = (key: string, at: bigint): string[] => ['PEXPIRE', key, String(at > now ? at - BigInt(now) : 1n)];
  const commands = redis.databases
    .entries()
    .flatMap(([index, db]) => [
      ...(index > 0 && db.size > 0 ? [['SELECT', String(index)]] : []),
      ...rebuild({ db }, { expire }),
    ]);
  let room = MAX_SCRIPT_BYTES;
  const lines = commands.flatMap((words) => {
    room -= words.reduce((bytes, word) => bytes + word.length, 0);
    return room < 0 ? [] : [`${formatLine(words)}\n`];
  });
  const left = commands.length - lines.length;
  return (
    lines.join('') +
    (left > 0 ? `ECHO "${grouped(left)} more commands were omitted because the script is too long"\n` : '')
  );
}
