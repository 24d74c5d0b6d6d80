import type { Effect } from '#engine/redis/index.ts';
import { callingLine } from '#engine/runtime/execution.ts';
import type { Actor, Call } from '../actor.ts';
import { clip } from '../describe-error.ts';
import type { Request } from '../gate.ts';
import type { Observed } from '../trial-server.ts';
import type { Trial } from '../trial.ts';
import { Expiries } from './expiries.ts';
import { takeSnapshot, type Snapshot } from './snapshot.ts';

export interface CommandEvent extends Observed {
  readonly kind: 'command';
  readonly request: Request;
  /** Redis before the command, and then after each of its effects. */
  readonly states: readonly Snapshot[];
}

type Details =
  | CommandEvent
  | { readonly kind: 'return' }
  | { readonly kind: 'log'; readonly text: string }
  | { readonly kind: 'stop'; readonly how: 'crashes' | 'exits' };

export type TraceEvent = Details & {
  readonly actor: string;
  /** The process's current or latest call. */
  readonly call: Call | undefined;
  readonly snapshot: Snapshot;
};

/** A command whose reply the reader's code did not wait for. */
export interface Unawaited {
  readonly name: string;
  readonly line: number;
}

const HIDDEN = new Set(['CLIENT', 'INFO', 'MULTI']);
const MAX_EVENTS_PER_CALL = 300;
const MAX_FOLLOWED_EFFECTS = 1000;

/** Records the end of a trial in detail. A search runs without one, and repeats only the trial that it shows. */
export class Recorder {
  readonly events: TraceEvent[] = [];
  /** The calls that were in progress during the race. */
  readonly raced = new Set<Call>();
  readonly unawaited = new Set<Unawaited>();
  readonly expiries = new Expiries();
  readonly jobs: readonly string[];
  /** How many calls came before the first one recorded. */
  readonly skippedCalls: number;
  readonly #latestCalls = new Map<Actor, Call>();
  readonly #eventCounts = new Map<Call | undefined, number>();
  #states: Snapshot[] = [];
  #calls = 0;
  #isRacing = false;

  /** @param jobs the ids to look for in the keys */
  constructor(jobs: readonly string[], skippedCalls: number) {
    this.jobs = jobs;
    this.skippedCalls = skippedCalls;
  }

  get isRecording(): boolean {
    return this.#calls > this.skippedCalls;
  }

  startRace(): void {
    this.#isRacing = true;
  }

  endRace(): void {
    this.#isRacing = false;
  }

  recordCall(call: Call): void {
    this.#calls += 1;
    if (!this.isRecording) return;
    if (!this.#latestCalls.has(call.actor)) this.#watchPromises(call.actor);
    this.#latestCalls.set(call.actor, call);
  }

  /** Call it before a command runs. It returns an observer that follows the jobs through a script or transaction. */
  watchCommand(trial: Trial): ((effect: Effect) => void) | undefined {
    if (!this.isRecording) return undefined;
    const states = (this.#states = [takeSnapshot(trial, this.jobs)]);
    return ({ hasChanged }) => {
      if (states.length <= MAX_FOLLOWED_EFFECTS)
        states.push(hasChanged ? takeSnapshot(trial, this.jobs) : states.at(-1)!);
    };
  }

  recordCommand(trial: Trial, actor: Actor, request: Request, ran: Observed): void {
    if (this.isRecording) this.expiries.observe(trial, ran.effects);
    // HELLO is recorded only before a process's first call. The diagram doesn't draw it, but it shows that a failure
    // came after the last recorded call, not during it.
    const isHidden = request.name === 'HELLO' ? this.#latestCalls.has(actor) : HIDDEN.has(request.name);
    if (!isHidden) this.#add(trial, actor, { kind: 'command', request, ...ran, states: this.#states });
  }

  recordReturn(trial: Trial, { actor }: Call): void {
    const [request] = actor.gate.held;
    if (request && this.isRecording) this.unawaited.add(request);
    this.#add(trial, actor, { kind: 'return' });
  }

  recordLog(trial: Trial, actor: Actor, text: string): void {
    this.#add(trial, actor, { kind: 'log', text: clip(text) });
  }

  recordStop(trial: Trial, actor: Actor, how: 'crashes' | 'exits'): void {
    this.#add(trial, actor, { kind: 'stop', how });
  }

  #add(trial: Trial, actor: Actor, details: Details): void {
    if (!this.isRecording) return;
    const call = this.#latestCalls.get(actor);
    const count = this.#eventCounts.get(call) ?? 0;
    if (count >= MAX_EVENTS_PER_CALL && (details.kind === 'command' || details.kind === 'log')) return;
    this.#eventCounts.set(call, count + 1);
    if (this.#isRacing && actor.call) this.raced.add(actor.call);
    this.events.push({ ...details, actor: actor.name, call, snapshot: takeSnapshot(trial, this.jobs) });
  }

  /** `await` and `then` both read a promise's constructor, so a getter there shows which replies were waited for. */
  #watchPromises({ client, process }: Actor): void {
    const sendCommand = client!.sendCommand.bind(client);
    client!.sendCommand = (command, stream) => {
      const promise = sendCommand(command, stream);
      // A pipeline collects its own replies.
      if (stream) return promise;
      const entry = { name: command.name.toUpperCase(), line: callingLine() ?? process.meter.line };
      this.unawaited.add(entry);
      const get = (): PromiseConstructor => (this.unawaited.delete(entry), Promise);
      return Object.defineProperty(promise, 'constructor', { get, configurable: true });
    };
  }
}
