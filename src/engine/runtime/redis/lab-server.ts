import { Scripting } from '#engine/lua/index.ts';
import {
  channelCommands,
  commands as builtins,
  connectionCommands,
  ErrorReply,
  OK,
  parseInteger,
  seededRandom,
  Server,
  type Client,
  type CommandTable,
  type ConnectionCommand,
  type ConnectionCommandTable,
  type Host,
} from '#engine/redis/index.ts';
import { mergeRecords } from '../record/merge-records.ts';
import { RecordingRedis } from '../record/recording-redis.ts';
import type { RunRecord } from '../record/run-record.ts';
import { permissiveCommands } from '../connection-commands.ts';
import { limitJobs } from '../job-limit.ts';
import type { Output } from '../output.ts';
import type { RunSpec } from '../run-spec.ts';
import type { Scheduler } from '../scheduler.ts';
import type { Network } from '../virtual-process.ts';
import { createConfigCommand, DATABASE_COUNT } from './config-command.ts';
import { checkReply, checkScripts, NOTICES, type Notify } from './differences.ts';
import { Session, SessionConnection } from './session.ts';

const MAX_SCRIPT_UNITS = 50_000_000;
const PARTIAL_INFO = /^(?:memory|persistence|cpu|\w*stats)$/i;

interface Database {
  readonly redis: RecordingRedis;
  readonly server: Server;
}

/** The Redis of a run. Each database is a simulator of its own, and they share connections, scripts and pub/sub. */
export class LabServer implements Network {
  readonly latency = 1;
  readonly #databases = new Map<number, Database>();
  readonly #spec: RunSpec;
  readonly #host: Host;
  readonly #random: () => number;
  readonly #commands: CommandTable;
  readonly #notify: Notify;
  readonly #addresses = new Set<string>();
  /** Cluster and Sentinel clients are meant to use several addresses. */
  #hasTopology = false;
  /** The process whose request is being answered. */
  #process = '';
  #lastId = 0;

  constructor(spec: RunSpec, scheduler: Scheduler, output: Output) {
    this.#spec = spec;
    this.#host = {
      now: () => spec.startTime + scheduler.now,
      schedule: (ms, callback) => scheduler.schedule(scheduler.now + ms, callback),
    };
    this.#random = seededRandom(spec.seed);
    this.#notify = (message) =>
      output.addNotice({ at: scheduler.now, message, ...(this.#process && { process: this.#process }) });
    this.#commands = {
      ...checkScripts(new Scripting({ maxUnits: MAX_SCRIPT_UNITS }).commands, this.#notify),
      ...limitJobs(() => output.reportLimit('jobs', { at: scheduler.now })),
    };
    this.#open(0);
  }

  get keyCount(): number {
    let count = 0;
    for (const { redis } of this.#databases.values()) count += redis.db.names.size;
    return count;
  }

  connect(client: Client, address?: string): ReturnType<Network['connect']> {
    if (address) this.#addresses.add(address);
    const session = new Session((index) => this.#open(index).server);
    const send = (bytes: string): void => {
      checkReply(bytes, this.#notify);
      client.send(bytes);
    };
    const connection = new SessionConnection(session, { ...client, send }, ++this.#lastId);
    session.connections.set(connection.id, connection);
    return {
      receive: (bytes) => {
        this.#process = client.address;
        for (const { redis } of this.#databases.values()) redis.process = client.address;
        connection.receive(bytes);
      },
      close: () => connection.close(),
    };
  }

  /** Adds the notices that depend on the whole run, and returns its record. */
  finish(): RunRecord {
    this.#process = '';
    const [first, second] = this.#addresses;
    if (first && second && !this.#hasTopology) this.#notify(NOTICES.servers(first, second));
    const records = new Map([...this.#databases].map(([index, { redis }]) => [index, redis.record]));
    if ([...records].some(([index, { writes }]) => index !== 0 && writes.length > 0)) this.#notify(NOTICES.keyView);
    return mergeRecords(records);
  }

  #open(index: number): Database {
    const known = this.#databases.get(index);
    if (known) return known;
    const redis = new RecordingRedis({
      now: this.#host.now,
      startTime: this.#spec.startTime,
      random: this.#random,
      commands: { ...this.#commands, ...this.#createDatabaseCommands(index) },
    });
    redis.process = this.#process;
    const server = new Server(redis, this.#host, { commands: this.#createConnectionCommands() });
    if (index !== 0) redis.clients = this.#open(0).redis.clients;
    this.#databases.set(index, { redis, server });
    return { redis, server };
  }

  /** The commands that look beyond one database. Scripts can call them too. */
  #createDatabaseCommands(index: number): CommandTable {
    return {
      flushall: {
        ...builtins.flushall!,
        run: (context, args) => {
          const reply = builtins.flushall!.run(context, args);
          for (const [other, { redis }] of this.#databases) if (other !== index) redis.run(['FLUSHDB']);
          return reply;
        },
      },
      info: {
        ...builtins.info!,
        run: (context, args) => {
          if (args.some((section) => PARTIAL_INFO.test(section))) this.#notify(NOTICES.info);
          const blocked = [...this.#databases.values()].reduce((sum, { server }) => sum + server.blocked.size, 0);
          const clients = { connected: context.clients.connected, blocked };
          const text = String(builtins.info!.run({ ...context, clients }, args));
          return text.replace(/(# Keyspace\r\n).*/s, `$1${this.#describeKeyspace()}`);
        },
      },
      // A client's SELECT is a connection command, so only scripts get here.
      select: {
        arity: 2,
        run: (_, [word = '']) => {
          if (parseDatabase(word) === index) return OK;
          this.#notify(NOTICES.selectInScript);
          throw new ErrorReply('ERR the lab cannot change the database inside a script');
        },
      },
    };
  }

  #describeKeyspace(): string {
    return [...this.#databases]
      .toSorted(([a], [b]) => a - b)
      .filter(([, { redis }]) => redis.db.size > 0)
      .map(([index, { redis }]) => `db${index}:keys=${redis.db.size},expires=${redis.db.expiringCount},avg_ttl=0\r\n`)
      .join('');
  }

  #createConnectionCommands(): ConnectionCommandTable {
    const withNotice = (name: 'cluster' | 'sentinel'): ConnectionCommand => ({
      ...permissiveCommands[name]!,
      run: (connection, args) => {
        this.#hasTopology = true;
        this.#notify(NOTICES[name]);
        return permissiveCommands[name]!.run(connection, args);
      },
    });
    return {
      ...channelCommands,
      ...permissiveCommands,
      cluster: withNotice('cluster'),
      sentinel: withNotice('sentinel'),
      config: createConfigCommand(this.#notify),
      select: {
        arity: 2,
        run({ server }, [word = '']) {
          (server as Session).select(parseDatabase(word));
          return OK;
        },
      },
      reset: {
        ...connectionCommands.reset!,
        run(connection, args) {
          (connection.server as Session).select(0);
          return connectionCommands.reset!.run(connection, args);
        },
      },
    };
  }
}

/** @throws {ErrorReply} */
function parseDatabase(word: string): number {
  const index = Number(parseInteger(word));
  if (index < 0 || index >= DATABASE_COUNT) throw new ErrorReply('ERR DB index is out of range');
  return index;
}
