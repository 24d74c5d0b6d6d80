import { Budget, queueCommands, Simulator, type Reply } from '#engine/redis/index.ts';
import type { Exchange, Frame, Moment, TranscriptEntry } from './frame.ts';
import { commonPrefix } from './history.ts';
import { runUntil } from './interruption.ts';
import { KeyView } from './key-view.ts';
import { captureMoment } from './moments.ts';
import type { Action, Arg } from './action.ts';
import type { ActionArgs, AnyScenario, Result, Scenario, Step } from './scenario.ts';
import type { Replayed } from './replayable.ts';

/** The work budget of one log. No further action starts once it is spent. */
export const MAX_UNITS = 3_000_000;
/** The longest log, so that any state a reader reaches can be replayed from a link. */
const MAX_ACTIONS = 2_000;
/** More than any action costs, so that an action that has started always finishes. */
const RESERVE_UNITS = 1e9;
/** Work to do between yields to the browser: under 200 ms on a slow machine. */
const UNITS_PER_SLICE = 50_000;
/** The fixed cost of an action. */
const UNITS_PER_ACTION = 20;
const LIMIT_REACHED = 'this figure’s history is full. Press Reset to start again';

export interface Shown<State> {
  readonly frame: Frame<State>;
  /** The frames that led up to it within the last action. */
  readonly moments: readonly Moment<State>[];
  /** Whether the last action is one that plays its moments without being asked. */
  readonly isProcess: boolean;
}

/** The result of one action. Keys can hold thousands of members, so only the latest are kept. */
interface Checkpoint<State> extends Result<State> {
  readonly exchanges: readonly Exchange[];
  /** Empty unless the action was last in its log. */
  readonly moments: readonly Moment<State>[];
  /** The simulator’s write count afterwards. */
  readonly writes: number;
  /** The remaining budget. */
  readonly left: number;
}

/** Replays a scenario’s logs into frames, reusing the prefix shared with the previous log where it can. */
export class Frames<State, Actions extends ActionArgs<Actions>> {
  readonly #scenario: Scenario<State, Actions>;
  #log: readonly Action[] = [];
  /** The start, then one entry per action. */
  #checkpoints: Checkpoint<State>[] = [];
  #redis = new Simulator({ commands: {} });
  #keys: KeyView | undefined;
  /** The outcome of the scenario’s `finish`, if it has one. */
  #finished: { readonly redis: Simulator; readonly checkpoint: Checkpoint<State> } | undefined;

  constructor(scenario: Scenario<State, Actions>) {
    this.#scenario = scenario;
    this.#restart();
  }

  /** Returns the frame after the last action that fits the budget. @throws if `finish` returns a promise */
  replaySync(log: readonly Action[]): Replayed<Shown<State>> {
    this.#rewind(log);
    this.#runSlice(Infinity);
    const replayed = this.#finish();
    if (replayed instanceof Promise)
      throw new Error(`${this.#scenario.id} cannot open on a state that is not prebuilt`);
    return replayed;
  }

  /** Like {@link replaySync}, but yields to the browser during a long log. Calls must not overlap. */
  replay(log: readonly Action[]): Replayed<Shown<State>> | Promise<Replayed<Shown<State>>> {
    this.#rewind(log);
    return this.#resume();
  }

  /** The start and each action of the last log. */
  get transcript(): readonly TranscriptEntry[] {
    return this.#finished ? [this.#finished.checkpoint] : this.#checkpoints;
  }

  /** The simulator after the last log. */
  get redis(): Simulator {
    return this.#finished?.redis ?? this.#redis;
  }

  #resume(): Replayed<Shown<State>> | Promise<Replayed<Shown<State>>> {
    return this.#runSlice(UNITS_PER_SLICE) ? this.#finish() : yieldToBrowser().then(() => this.#resume());
  }

  /** Runs about `units` of work. @returns whether the log or the budget has run out */
  #runSlice(units: number): boolean {
    const enough = this.#redis.budget.left - units;
    for (;;) {
      const next = this.#log[this.#checkpoints.length - 1];
      const { left } = this.#redis.budget;
      if (!next || left < RESERVE_UNITS || this.#checkpoints.length > MAX_ACTIONS) return true;
      if (left < enough) return false;
      this.#run(next);
    }
  }

  #finish(): Replayed<Shown<State>> | Promise<Replayed<Shown<State>>> {
    const step = this.#scenario.finish?.(this.#checkpoints.at(-1)!.state);
    return step instanceof Promise ? step.then((loaded) => this.#replayed(loaded)) : this.#replayed(step);
  }

  #replayed(lastStep: Step<State> | undefined): Replayed<Shown<State>> {
    if (lastStep) {
      const redis = this.#createSimulator();
      this.#finished = { redis, checkpoint: this.#execute(lastStep, redis, true) };
    }
    const { state, sentence, time, exchanges, moments } = this.#finished?.checkpoint ?? this.#checkpoints.at(-1)!;
    this.#keys = KeyView.of(this.redis, this.#scenario.watch(state), this.#keys);
    const at = this.#checkpoints.length - 1;
    const last = this.#log[at - 1];
    const kind = last && (this.#scenario as AnyScenario).actions[last.name];
    const isImmediate = typeof kind?.immediate === 'function' ? kind.immediate(state) : kind?.immediate;
    return {
      shown: {
        frame: { state, sentence, time, exchanges, keys: this.#keys },
        moments,
        isProcess: kind !== undefined && !kind.continuous && !isImmediate,
      },
      stopped: at < this.#log.length ? { at, why: LIMIT_REACHED } : undefined,
    };
  }

  /** Rewinds to the common prefix, or to the start if Redis has been written to since. */
  #rewind(log: readonly Action[]): void {
    this.#checkpoints.length = Math.min(commonPrefix(this.#log, log) + 1, this.#checkpoints.length);
    this.#log = log;
    const { writes, left } = this.#checkpoints.at(-1)!;
    if (writes === this.#redis.writes) this.#redis.budget = new Budget(left);
    else this.#restart();
  }

  #createSimulator(): Simulator {
    return new Simulator({
      commands: { ...queueCommands, ...this.#scenario.commands?.() },
      budget: new Budget(MAX_UNITS + RESERVE_UNITS),
    });
  }

  #restart(): void {
    this.#redis = this.#createSimulator();
    this.#checkpoints = [];
    this.#advance((context) => this.#scenario.start({ ...context, state: undefined }));
  }

  #run({ name, args, pause }: Action): void {
    const kind = (this.#scenario as AnyScenario).actions[name];
    if (!kind) throw new Error(`The scenario ${this.#scenario.id} has no action ${name}`);
    const step: Step<State> = (context) => kind.run(context, ...args);
    this.#advance(pause ? runUntil(pause, step, this.#scenario) : step);
  }

  #advance(step: Step<State>): void {
    const isLast = this.#checkpoints.length === this.#log.length;
    this.#checkpoints.push(this.#execute(step, this.#redis, isLast));
  }

  #execute(step: Step<State>, redis: Simulator, recordsMoments: boolean): Checkpoint<State> {
    redis.budget.spend(UNITS_PER_ACTION);
    const exchanges: Exchange[] = [];
    const moments: Moment<State>[] = [];
    const prepare = (...words: readonly Arg[]): Reply => redis.call(...words.map(String));
    const { state, sentence, time } = step({
      state: this.#checkpoints.at(-1)?.state as State,
      budget: redis.budget,
      prepare,
      moment: (spec) => {
        if (!recordsMoments) return;
        const watched = this.#scenario.watch(spec.state);
        moments.push(captureMoment(spec, { redis, watched, exchanges }, moments.at(-1)));
      },
      send(...words) {
        const reply = prepare(...words);
        exchanges.push({ command: words.map(String), reply });
        return reply;
      },
    });
    return { state, sentence, time, exchanges, moments, writes: redis.writes, left: redis.budget.left };
  }
}

async function yieldToBrowser(): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve));
}
