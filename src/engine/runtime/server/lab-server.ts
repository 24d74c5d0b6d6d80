import { Scripting } from '#engine/lua/index.ts';
import {
  channelCommands,
  commands as builtins,
  Redis,
  RESP3,
  seededRandom,
  Server,
  type Client,
  type Command,
  type ConnectionCommand,
  type Effect,
  type Host,
} from '#engine/redis/index.ts';
import { permissiveCommands } from '../connection-commands.ts';
import type { IdleSkipper } from '../idle/idle-skipper.ts';
import { isPoll, RedisPolling } from '../idle/redis-polling.ts';
import { limitJobs } from '../job-limit.ts';
import type { Output } from '../output.ts';
import { mergeRecords } from '../record/merge-records.ts';
import { Recorder } from '../record/recorder.ts';
import type { RunRecord } from '../record/run-record.ts';
import type { RunSpec } from '../run-spec.ts';
import type { Scheduler } from '../scheduler.ts';
import type { Network } from '../virtual-process.ts';
import { createConfigCommand } from './config-command.ts';
import { checkReply, checkScripts, mayExpectOutage, NOTICES, type Notify } from './differences.ts';
import { KeptSchedules } from './kept-schedules.ts';

const MAX_SCRIPT_UNITS = 50_000_000;
const PARTIAL_INFO = /^(?:memory|persistence|cpu|\w*stats)$/i;

/** The Redis of a run. It records what happens, and tells the reader where a real server would differ. */
export class LabServer implements Network {
  readonly latency = 1;
  /** Not called for the commands inside a script. */
  onCommand: ((effect: Effect, process: string) => void) | undefined;
  readonly polling: RedisPolling;
  readonly #server: Server;
  /** Keyed by database index. */
  readonly #recorders = new Map<number, Recorder>();
  readonly #spec: RunSpec;
  readonly #output: Output;
  readonly #keptSchedules: KeptSchedules;
  readonly #notify: Notify;
  readonly #addresses = new Set<string>();
  /** Cluster and Sentinel clients are meant to use several addresses. */
  #hasTopology = false;
  /** The process whose request is being answered. */
  #process = '';
  /** Names its connection, if that request is a poll. */
  #poller: string | undefined;

  constructor(spec: RunSpec, scheduler: Scheduler, output: Output, idle: IdleSkipper) {
    const { startTime, seed } = spec;
    this.#spec = spec;
    this.#output = output;
    this.#notify = (message) =>
      output.addNotice({ at: scheduler.now, message, ...(this.#process && { process: this.#process }) });
    const host: Host = {
      now: () => startTime + scheduler.now,
      schedule: (ms, callback) => {
        const start = (): (() => void) => scheduler.schedule(scheduler.now + ms, callback);
        return this.#poller ? idle.watch(this.#poller, start) : start();
      },
    };
    const redis = new Redis({
      now: host.now,
      random: seededRandom(seed),
      commands: {
        ...checkScripts(new Scripting({ maxUnits: MAX_SCRIPT_UNITS }).commands, this.#notify),
        ...limitJobs(() => output.reportLimit('jobs', { at: scheduler.now })),
        info: this.#createInfoCommand(),
      },
    });
    this.polling = new RedisPolling(redis, scheduler, idle, (database, key, renewal) =>
      this.#openRecorder(database).renew(key, renewal),
    );
    this.#keptSchedules = new KeptSchedules(redis);
    redis.observer = (effect) => this.#record(effect);
    this.#server = new Server(redis, host, {
      commands: {
        ...channelCommands,
        ...permissiveCommands,
        cluster: this.#createTopologyCommand('cluster'),
        sentinel: this.#createTopologyCommand('sentinel'),
        config: createConfigCommand(this.#notify),
      },
      protocols: [RESP3],
    });
    this.#openRecorder(0);
  }

  get keyCount(): number {
    return this.#server.redis.databases.entries().reduce((count, [, db]) => count + db.names.size, 0);
  }

  connect(client: Client, address?: string): ReturnType<Network['connect']> {
    if (address) this.#addresses.add(address);
    const send = (bytes: string): void => {
      checkReply(bytes, this.#notify);
      client.send(bytes);
    };
    const connection = this.#server.connect({ ...client, send });
    return {
      receive: (bytes) => {
        this.#process = client.address;
        this.#poller = isPoll(bytes) ? `connection ${connection.id}` : undefined;
        connection.receive(bytes);
        this.#poller = undefined;
      },
      close: () => connection.close(),
    };
  }

  /** Adds the notices that depend on the whole run, and returns its record. */
  finish(): RunRecord {
    this.#process = '';
    for (const notice of this.#keptSchedules.notices) this.#output.addNotice(notice);
    const [first, second] = this.#addresses;
    if (first && second && !this.#hasTopology) this.#notify(NOTICES.servers(first, second));
    const suspect = [...this.#addresses].findLast((address) => mayExpectOutage(address, this.#spec));
    if (suspect && !this.#hasTopology) this.#notify(NOTICES.reachable(suspect));
    const records = new Map([...this.#recorders].map(([index, { record }]) => [index, record]));
    if ([...records].some(([index, { writes }]) => index !== 0 && writes.length > 0)) this.#notify(NOTICES.keyView);
    return mergeRecords(records);
  }

  #record(effect: Effect): void {
    this.polling.observe(effect);
    const recorder = this.#openRecorder(effect.database);
    const isFlushAll = effect.hasChanged && effect.words[0]?.toUpperCase() === 'FLUSHALL';
    for (const affected of isFlushAll ? this.#recorders.values() : [recorder]) affected.observe(effect, this.#process);
    if (effect.isNested) return;
    for (const each of this.#recorders.values()) each.settle();
    this.#keptSchedules.observe(effect, this.#server.host.now() - this.#spec.startTime);
    this.onCommand?.(effect, this.#process);
  }

  #openRecorder(database: number): Recorder {
    if (!this.#recorders.has(database)) {
      const { redis, host } = this.#server;
      this.#recorders.set(database, new Recorder(redis, database, { now: host.now, startTime: this.#spec.startTime }));
    }
    return this.#recorders.get(database)!;
  }

  #createInfoCommand(): Command {
    return {
      ...builtins.info!,
      run: (context, args) => {
        if (args.some((section) => PARTIAL_INFO.test(section))) this.#notify(NOTICES.info);
        return builtins.info!.run(context, args);
      },
    };
  }

  #createTopologyCommand(name: 'cluster' | 'sentinel'): ConnectionCommand {
    return {
      ...permissiveCommands[name]!,
      run: (connection, args) => {
        this.#hasTopology = true;
        this.#notify(NOTICES[name]);
        return permissiveCommands[name]!.run(connection, args);
      },
    };
  }
}
