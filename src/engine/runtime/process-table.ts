import { seededRandom } from '#engine/redis/index.ts';
import { evaluateProgram } from './evaluate.ts';
import { findEntries } from './modules/graph.ts';
import { describePosition } from './position.ts';
import type { Fault, RunSpec } from './run-spec.ts';
import { VirtualProcess, type Machine, type World } from './virtual-process.ts';

const FIRST_PID = 1001;

/** Starts a run's processes and applies its faults. */
export class ProcessTable {
  readonly processes: VirtualProcess[] = [];
  /** The faults that were not in the spec. */
  readonly injectedFaults: Fault[] = [];
  readonly #machines = new Map<string, Machine>();
  readonly #world: World;
  #pendingStarts = 0;

  constructor(world: World, { files, faults, seed, duration }: RunSpec) {
    this.#world = world;
    const seeds = seededRandom(seed);
    const entries = findEntries(files);
    for (const file of files) {
      // Separate sequences, so that editing one file does not change another's random numbers.
      const machine = { file, random: seededRandom(Math.floor(seeds() * 2 ** 32)), skew: 0, offlineUntil: 0 };
      if (!entries.includes(file)) {
        if (file.startAt || faults.some((fault) => fault.process === file.name)) {
          const message = `\`${file.name}\` is loaded by another tab and has no process of its own, so its start time and faults have no effect.`;
          world.output.addNotice({ at: 0, message, process: file.name });
        }
        continue;
      }
      this.#machines.set(file.name, machine);
      const start: Fault = { kind: 'start', process: file.name, at: file.startAt ?? 0 };
      for (const fault of [start, ...faults]) {
        if (fault.process !== file.name || fault.at > duration) continue;
        if (fault.kind === 'start') this.#pendingStarts += 1;
        world.scheduler.schedule(fault.at, () => this.#apply(fault, machine));
      }
    }
  }

  get isFinished(): boolean {
    return this.#pendingStarts === 0 && this.processes.every(({ endedAt }) => endedAt !== undefined);
  }

  inject(fault: Fault): void {
    const machine = this.#machines.get(fault.process);
    if (!machine) throw new Error(`${fault.process} has no process.`);
    const { process, line } = describePosition(
      this.#world.spec.files,
      this.#findRunning(machine)?.meter.pausedLine ?? 0,
    );
    this.injectedFaults.push(fault.kind === 'kill' && process === fault.process && line ? { ...fault, line } : fault);
    if (fault.kind === 'start') this.#pendingStarts += 1;
    this.#apply(fault, machine);
  }

  #apply(fault: Fault, machine: Machine): void {
    this.#world.idle?.interrupt();
    const running = this.#findRunning(machine);
    switch (fault.kind) {
      case 'start':
        this.#pendingStarts -= 1;
        if (!running) this.#start(machine);
        break;
      case 'kill':
        running?.kill();
        break;
      case 'sigterm':
        running?.signal('SIGTERM');
        break;
      case 'freeze':
        running?.freeze(fault.ms);
        break;
      case 'disconnect':
        machine.offlineUntil = Math.max(machine.offlineUntil, fault.at + fault.ms);
        for (const socket of running?.sockets ?? []) socket.drop();
        break;
      case 'skew':
        machine.skew = fault.ms;
    }
  }

  #findRunning(machine: Machine): VirtualProcess | undefined {
    return this.processes.find((process) => process.machine === machine && process.endedAt === undefined);
  }

  #start(machine: Machine): void {
    const process = new VirtualProcess(this.#world, machine, FIRST_PID + this.processes.length);
    this.processes.push(process);
    process.enqueue('io', () => evaluateProgram(process));
  }
}
