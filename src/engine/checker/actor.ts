import type { Redis } from 'ioredis';
import type { Server } from '#engine/redis/index.ts';
import {
  callingLine,
  createGlobals,
  createRequire,
  evaluateProgram,
  Output,
  VirtualProcess,
  type Globals,
  type Host,
  type World,
} from '#engine/runtime/execution.ts';
import type { ConsoleLine, RunError } from '#engine/runtime/index.ts';
import { Gate } from './gate.ts';
import type { Randomness } from './randomness.ts';
import { getIoredis, lendIoredis } from './shared-ioredis.ts';

/** One call of a function that the reader's file exports. Times are in ms since the start of the trial. */
export interface Call {
  readonly actor: Actor;
  readonly name: string;
  /** The arguments after the client. */
  readonly args: readonly unknown[];
  readonly startedAt: number;
  /** Runs when the call returns. It may throw a `Failure` or start another call. */
  readonly onReturn: (value: unknown, call: Call) => void;
  outcome?: { readonly value: unknown } | { readonly error: unknown };
  /** How many commands it has sent, and how many of the latest changed nothing. */
  commands: number;
  idleCommands: number;
}

export interface ActorOptions extends Pick<World, 'spec' | 'scheduler'> {
  readonly name: string;
  /** Distinguishes the trial's processes, and seeds their random numbers. */
  readonly pid: number;
  readonly server: Server;
  /** Runs the file as a script, instead of importing it. */
  readonly isMain: boolean;
  /** Whether commands need exact line numbers, which are slow to find. */
  readonly isTraced: () => boolean;
  readonly onLog: (line: ConsoleLine) => void;
  readonly randomness: Randomness;
}

/** A process that has imported the reader's file and has an ioredis client of its own. */
export class Actor {
  readonly name: string;
  readonly process: VirtualProcess;
  readonly globals: Globals;
  readonly gate: Gate;
  client: Redis | undefined;
  call: Call | undefined;
  readonly #output: Output;
  #module: { exports: object } | undefined;

  constructor({ name, pid, spec, scheduler, server, isMain, isTraced, onLog, randomness }: ActorOptions) {
    this.name = name;
    this.gate = new Gate(server, () => (isTraced() && callingLine()) || this.process.meter.line);
    this.#output = new Output(onLog);
    const machine = { file: spec.files[0]!, random: randomness.createGenerator(pid * 7919), skew: 0, offlineUntil: 0 };
    this.process = new VirtualProcess({ spec, scheduler, network: this.gate, output: this.#output }, machine, pid);
    this.globals = createGlobals(this.process);
    Object.assign(this.process.emitter, { argv: ['node', '/main.js'] });
    // It stays alive between calls even if the reader closes the client.
    this.process.handles.add(this);
    this.process.enqueue('io', () => this.#start(isMain));
  }

  get isReady(): boolean {
    return this.#module !== undefined && !this.process.isEvaluating && this.client?.status === 'ready';
  }

  /** An uncaught error or an exceeded limit. */
  get error(): RunError | undefined {
    return this.#output.errors[0];
  }

  hasExport(name: string): boolean {
    return typeof Reflect.get(Object(this.#module?.exports), name) === 'function';
  }

  /** Runs the function in the process's next turn. */
  invoke(call: Call): void {
    this.call = call;
    this.#output.reset();
    this.process.enqueue('io', async () => {
      try {
        call.outcome = { value: await Reflect.get(this.#module!.exports, call.name)(this.client, ...call.args) };
      } catch (error) {
        call.outcome = { error };
      }
    });
  }

  runTurn(host: Host): Promise<void> {
    lendIoredis(this);
    return this.process.runTurn(host);
  }

  /** Ends the process. Commands that are still held never reach Redis. */
  kill(): void {
    this.gate.held.length = 0;
    this.call = undefined;
    this.process.kill();
  }

  #start(isMain: boolean): void {
    const { process, globals } = this;
    const ioredis = getIoredis();
    this.client = new ioredis.Redis({ enableReadyCheck: false, disableClientInfo: true });
    let requireOther: ReturnType<typeof createRequire> | undefined;
    const require = (name: string): unknown =>
      name === 'ioredis' ? ioredis : (requireOther ??= createRequire(process, globals))(name);
    this.#module = evaluateProgram(process, { globals, require, isMain });
  }
}
