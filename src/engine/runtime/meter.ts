import { LIMITS, type RunLimit } from './limits.ts';

/** Thrown to unwind the code of a process that has ended. */
export const HALT = new Error('The process has ended.');

/** A busy-wait starts slowly, so a loop that merely reads the clock is hardly delayed. */
const READS_PER_MS = 1000;
const SLOW_READS = 100_000;

/** Counts the work that a process does in one turn of its event loop. Compiled programs call it. */
export class Meter {
  /** The last line that started to run, and the last one outside any function, as positions (see `position.ts`). */
  line = 0;
  topLevelLine = 0;
  /** The positions of the watched calls that were reached. */
  readonly calls = new Set<number>();
  steps = 0;
  /** Whether the program reached an `await` in this turn. It can do so without a step or a new line. */
  hasAwaited = false;
  /** The promises that were awaited and the timeouts that were set in this turn. */
  readonly waits: object[] = [];
  onDiscard: ((position: number, id: number, waits: readonly object[]) => void) | undefined;
  isHalted = false;
  #counts: Partial<Record<RunLimit, number>> = {};
  /** The position of the latest innermost `await`, and what `line` was when it was reached. */
  #awaitLine = 0;
  #lineAtAwait = 0;
  #clockReads = 0;
  #stepsAtLastRead = 0;
  #isSameMicrotask = false;
  readonly #onLimit: (limit: RunLimit) => void;

  constructor(onLimit: (limit: RunLimit) => void) {
    this.#onLimit = onLimit;
  }

  /** Where the program last paused. Unlike `line`, it is not inside a helper that computed an awaited call's argument. */
  get pausedLine(): number {
    return this.line === this.#lineAtAwait ? this.#awaitLine : this.line;
  }

  startTurn(): void {
    this.steps = this.#clockReads = this.#stepsAtLastRead = 0;
    this.#counts = {};
    this.hasAwaited = false;
    this.waits.length = 0;
  }

  /** @throws {HALT} every time once the process has ended, so a `catch` cannot keep it running */
  step(line: number): void {
    if (this.isHalted) throw HALT;
    this.line = line;
    this.steps += 1;
    if (this.steps > LIMITS.stepsPerTurn) this.exceed('stepsPerTurn');
    if (this.#isSameMicrotask) return;
    this.#isSameMicrotask = true;
    void Promise.resolve().then(() => (this.#isSameMicrotask = false));
    this.count('promisesPerTurn');
  }

  noteCall(position: number): [] {
    this.calls.add(position);
    return [];
  }

  noteAwait<T>(position: number, value: T): T {
    // When a function pauses, its callers reach their own awaits without starting another line.
    if (!this.hasAwaited || this.line !== this.#lineAtAwait) this.#awaitLine = position;
    this.#lineAtAwait = this.line;
    this.hasAwaited = true;
    if (value instanceof Promise) this.waits.push(value);
    return value;
  }

  /**
   * Reports a statement that started to wait for something and dropped the promise.
   * @param id tells the statements of a line apart
   * @param firstWait the length of `waits` before the statement ran
   */
  discard(position: number, id: number, firstWait: number, result: unknown, isIteration: boolean): void {
    if (this.waits.length > firstWait && (isIteration || result instanceof Promise))
      this.onDiscard?.(position, id, this.waits.slice(firstWait));
  }

  count(limit: RunLimit, amount = 1): void {
    const total = (this.#counts[limit] ?? 0) + amount;
    this.#counts[limit] = total;
    if (total > LIMITS[limit]) this.exceed(limit);
  }

  exceed(limit: RunLimit): never {
    if (!this.isHalted) this.#onLimit(limit);
    this.isHalted = true;
    throw HALT;
  }

  /** Returns the ms that this read of the clock takes. Loops inside the libraries take none. */
  countClockRead(): number {
    if (this.steps === this.#stepsAtLastRead) return 0;
    this.#stepsAtLastRead = this.steps;
    this.#clockReads += 1;
    return this.#clockReads > SLOW_READS || this.#clockReads % READS_PER_MS === 0 ? 1 : 0;
  }
}
