import EventEmitter from 'events/events.js';
import { inspect } from 'node-inspect-extracted';
import type { Client, Connection } from '#engine/redis/index.ts';
import type { WorkerTracker } from './record/worker-tracker.ts';
import type { Host } from './host.ts';
import type { IdleSkipper } from './idle/idle-skipper.ts';
import { HALT, Meter } from './meter.ts';
import type { Output } from './output.ts';
import { describePosition, findPosition } from './position.ts';
import type { ConsoleLine, Notice, RunError } from './run-result.ts';
import type { ProgramFile, RunSpec } from './run-spec.ts';
import type { Scheduler } from './scheduler.ts';
import type { Supervisor } from './supervisor.ts';

/** A process's way to Redis. */
export interface Network {
  /** The ms that a request takes to arrive. At 0, it arrives during the write. Replies take no time. */
  readonly latency: number;
  /** @param address the host and port that the program asked for */
  connect(client: Client, address?: string): Pick<Connection, 'receive' | 'close'>;
}

/** What the processes of a run share. */
export interface World {
  readonly spec: Pick<RunSpec, 'files' | 'startTime' | 'timeZone'>;
  readonly scheduler: Scheduler;
  readonly network: Network;
  readonly output: Output;
  readonly workers?: WorkerTracker;
  readonly idle?: IdleSkipper;
  readonly supervise?: (owner: VirtualProcess) => Supervisor;
}

/** Where a file runs. Its clock and network outlast a restart. */
export interface Machine {
  readonly file: ProgramFile;
  readonly random: () => number;
  skew: number;
  offlineUntil: number;
}

type Task = () => void;
const MAX_MESSAGE_LENGTH = 2000;
const MAX_QUIET_TURNS = 500;

/** One start of a file: its event loop, clock and lifetime. */
export class VirtualProcess {
  readonly world: World;
  readonly machine: Machine;
  readonly pid: number;
  readonly meter: Meter;
  readonly startedAt: number;
  endedAt: number | undefined;
  /** The code that the program chose to exit with. A crash is reported as an error instead. */
  exitCode = 0;
  /** The object that the program knows as `process`. */
  readonly emitter: EventEmitter & { exitCode?: number } = new EventEmitter();
  /** The timers and sockets that keep the process alive. */
  readonly handles = new Set<object>();
  readonly sockets = new Set<{ drop(): void }>();
  /** Whether the file's top level has yet to finish. */
  isEvaluating = false;
  #blockedUntil = 0;
  #quietTurns = 0;
  #isExiting = false;
  #hasCrashed = false;
  readonly #phases = { timers: [] as Task[], io: [] as Task[], immediates: [] as Task[] };
  /** The rest of the current pass through the phases, last task first. */
  readonly #pass: Task[] = [];
  #taskCount = 0;
  readonly #ticks: Task[] = [];
  readonly #partialLines = { stdout: '', stderr: '' };

  constructor(world: World, machine: Machine, pid: number) {
    this.world = world;
    this.machine = machine;
    this.pid = pid;
    this.startedAt = world.scheduler.now;
    this.meter = new Meter((limit) =>
      world.output.reportLimit(limit, { at: world.scheduler.now, ...this.#locate(this.meter.line) }),
    );
  }

  get name(): string {
    return this.machine.file.name;
  }

  /** In ms since the start of the run. Code that blocks runs ahead of the scheduler. */
  get now(): number {
    return Math.max(this.world.scheduler.now, this.#blockedUntil);
  }

  get isRunnable(): boolean {
    return this.#taskCount > 0 && !this.meter.isHalted && this.#blockedUntil <= this.world.scheduler.now;
  }

  /** Like `now`, but reading it repeatedly takes time, so that a busy-wait ends. */
  readClock(): number {
    this.block(this.meter.countClockRead());
    return this.now;
  }

  block(ms: number): void {
    this.world.workers?.addBusyPeriod(this.name, this.now, this.now + Math.ceil(ms));
    this.#blockedUntil = this.now + Math.ceil(ms);
  }

  freeze(ms: number): void {
    this.#blockedUntil = Math.max(this.#blockedUntil, this.world.scheduler.now + ms);
    this.#scheduleWakeUp();
  }

  enqueue(phase: 'timers' | 'io' | 'immediates', task: Task): void {
    this.#phases[phase].push(task);
    this.#taskCount += 1;
  }

  nextTick(task: Task): void {
    this.meter.count('promisesPerTurn');
    this.#ticks.push(task);
  }

  /** Applies an effect on the outside world once the scheduler has caught up, unless the process is killed first. */
  perform(effect: Task): void {
    if (this.meter.isHalted) return;
    const { scheduler } = this.world;
    if (this.now === scheduler.now) effect();
    else scheduler.schedule(this.now, () => this.endedAt === undefined && effect());
  }

  write(stream: ConsoleLine['stream'], chunk: string): void {
    if (this.meter.isHalted) return;
    const { output, scheduler, idle } = this.world;
    idle?.interrupt();
    const lines = chunk.split('\n');
    const limit = output.reserve(lines.length - 1, chunk.length);
    if (limit) this.meter.exceed(limit);
    this.perform(() => {
      lines[0] = this.#partialLines[stream] + lines[0];
      this.#partialLines[stream] = lines.pop()!;
      for (const text of lines) output.print({ at: scheduler.now, process: this.name, stream, text });
    });
  }

  /** Tells the reader that a line, by default the current one, behaves differently in Node, or has a mistake. */
  addNotice(message: string, mistake?: Notice['mistake'], position = this.meter.line): void {
    const place = this.#locate(position);
    this.world.output.addNotice({ at: this.now, message, ...place, ...(mistake && { mistake }) });
  }

  flushOutput(): void {
    for (const stream of ['stdout', 'stderr'] as const) {
      const text = this.#partialLines[stream];
      if (text) this.world.output.print({ at: this.world.scheduler.now, process: this.name, stream, text });
      this.#partialLines[stream] = '';
    }
  }

  /** Runs the next callback and everything that it resolves. Exits if nothing is left to wait for. */
  async runTurn(host: Host): Promise<void> {
    if (this.#pass.length === 0) {
      const { timers, io, immediates } = this.#phases;
      for (const tasks of [immediates, io, timers]) while (tasks.length > 0) this.#pass.push(tasks.pop()!);
    }
    this.#taskCount -= 1;
    this.meter.startTurn();
    const { line } = this.meter;
    await this.#runToCompletion(this.#pass.pop()!, host);
    if (this.meter.steps > 0 || this.meter.hasAwaited || this.meter.line !== line) this.world.idle?.interrupt();
    if (this.#isIdle())
      await this.#runToCompletion(() => this.emitter.emit('beforeExit', this.emitter.exitCode ?? 0), host);
    if (this.#isIdle()) {
      if (this.isEvaluating)
        this.#crash('The process exited during a top-level await that can never finish.', this.meter.topLevelLine);
      else this.exit();
      await host.settle();
    }
    this.#scheduleWakeUp();
  }

  /** Runs a callback, treating anything it throws as an uncaught exception. */
  attempt(task: Task): void {
    try {
      if (!this.meter.isHalted) task();
    } catch (error) {
      this.handleException(error);
    }
  }

  /** @param fallbackLine used if the error's stack does not mention the reader's file */
  handleException(error: unknown, fallbackLine = this.meter.line, origin = 'uncaughtException'): void {
    if (this.meter.isHalted) return;
    let fatal = error;
    try {
      if (this.emitter.emit('uncaughtException', error, origin)) return;
    } catch (handlerError) {
      if (handlerError === HALT) return;
      fatal = handlerError;
    }
    this.#crash(
      fatal instanceof Error ? `${fatal.name}: ${fatal.message}` : `Uncaught ${inspect(fatal)}`,
      findPosition(this.world.spec.files, fatal) ?? fallbackLine,
    );
  }

  handleRejection(reason: unknown, promise: Promise<unknown>): void {
    this.attempt(() => {
      if (!this.emitter.emit('unhandledRejection', reason, promise))
        this.handleException(reason, this.meter.line, 'unhandledRejection');
    });
  }

  /** A signal without a listener ends the process at once, even if it is blocked. */
  signal(name: string): void {
    if (name === 'SIGKILL' || this.emitter.listenerCount(name) === 0) this.kill();
    else this.enqueue('io', () => this.emitter.emit(name, name));
  }

  exit(code = this.emitter.exitCode ?? 0): void {
    if (!this.#isExiting) {
      this.#isExiting = true;
      this.emitter.exitCode = code;
      this.attempt(() => this.emitter.emit('exit', code));
    } else this.emitter.exitCode = code;
    // An `exit` listener can still change the code. The operating system keeps its lowest byte.
    const exitCode = this.#hasCrashed ? 0 : Number(this.emitter.exitCode) & 0xff;
    this.perform(() => {
      this.exitCode = exitCode;
      this.kill();
    });
    this.meter.isHalted = true;
  }

  kill(): void {
    this.endedAt ??= this.world.scheduler.now;
    this.meter.isHalted = true;
    this.flushOutput();
    for (const socket of this.sockets) socket.drop();
  }

  #locate(position: number): Pick<RunError, 'process' | 'line'> {
    return { process: this.name, ...describePosition(this.world.spec.files, position) };
  }

  #crash(message: string, position: number): void {
    const error = { at: this.now, message: message.slice(0, MAX_MESSAGE_LENGTH), ...this.#locate(position) };
    this.#hasCrashed = true;
    this.perform(() => this.world.output.errors.push(error));
    this.exit(1);
  }

  async #runToCompletion(task: Task, host: Host): Promise<void> {
    this.attempt(task);
    /* oxlint-disable no-await-in-loop -- ticks and promise callbacks alternate, as in Node */
    do {
      for (const tick of this.#ticks) this.attempt(tick);
      this.#ticks.length = 0;
      await host.settle();
      // Waiting for rejections slows a long run, so a lone process stops once the reader's code has been idle a while.
      this.#quietTurns = this.meter.steps > 0 ? 0 : this.#quietTurns + 1;
      if (this.#quietTurns < MAX_QUIET_TURNS || this.world.spec.files.length > 1) await host.awaitRejections();
    } while (this.#ticks.length > 0);
    /* oxlint-enable no-await-in-loop */
  }

  #isIdle(): boolean {
    return !this.meter.isHalted && this.handles.size === 0 && this.#taskCount === 0;
  }

  /** Makes the scheduler stop at the end of a block, when queued callbacks can run again. */
  #scheduleWakeUp(): void {
    if (this.now > this.world.scheduler.now) this.world.scheduler.schedule(this.now, () => {});
  }
}
