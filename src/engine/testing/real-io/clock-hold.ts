import { realTime } from '../clock/current-clock.ts';
import { describeJobs, findActiveJobs, type Job } from './active-jobs.ts';
import { pollRequests } from './node-internals.ts';
import { findWaits, type Wait } from './waits.ts';

/** One operation after another can hold the clock for this many timeouts, if no job starts or ends meanwhile. */
const TIMEOUTS_PER_INSTANT = 5;
/** A longer gap between two checks, in real ms, means that this process was busy rather than waiting. */
const LONGEST_GAP = 100;

/** Decides, for one call of `advance()`, whether the clock has to stand still for real I/O. */
export class ClockHold {
  readonly #timeout: number;
  #checkedAt = 0;
  #waits = new Set<Wait>();
  #jobs: readonly Job[] = [];
  /** How long the clock has stood still with those jobs active, in real ms. */
  #held = 0;
  #hasGivenUp = false;

  /** @param timeout how long one operation can hold the clock, in real ms */
  constructor(timeout: number) {
    this.#timeout = timeout;
  }

  /** Whether the same operations have been pending for long enough that checking on every turn would waste the CPU. */
  get isSlow(): boolean {
    return this.#waits.size > 0 && [...this.#waits].every(({ held }) => held > 1);
  }

  /** Returns whether to hold the clock, and warns about each wait that has run out of time. */
  check(): boolean {
    pollRequests();
    const waits = findWaits();
    if (waits.length === 0) {
      this.#waits.clear();
      this.#held = 0;
      return false;
    }
    const now = realTime();
    const elapsed = this.#waits.size > 0 ? Math.min(now - this.#checkedAt, LONGEST_GAP) : 0;
    this.#checkedAt = now;
    for (const wait of waits) if (this.#waits.has(wait)) wait.held += elapsed;
    this.#waits = new Set(this.#isEndless(waits[0]!, elapsed) ? [] : waits);
    for (const wait of this.#waits) {
      wait.hasTimedOut = wait.held >= this.#timeout;
      if (wait.hasTimedOut) warn(wait, `was still waiting for ${wait.what} after ${this.#timeout} ms`);
    }
    return this.#waits.size > 0;
  }

  /** Recognises a loop of short operations, such as polling a file until the date changes. */
  #isEndless(wait: Wait, elapsed: number): boolean {
    const jobs = findActiveJobs();
    if (jobs.length !== this.#jobs.length || jobs.at(-1) !== this.#jobs.at(-1)) {
      this.#jobs = jobs;
      this.#held = 0;
      this.#hasGivenUp = false;
    }
    this.#held += elapsed;
    const limit = TIMEOUTS_PER_INSTANT * this.#timeout;
    if (!this.#hasGivenUp && this.#held > limit) {
      this.#hasGivenUp = true;
      warn(wait, `was still doing I/O, and waiting for ${wait.what}, after ${limit} ms`);
    }
    return this.#hasGivenUp;
  }
}

function warn(wait: Wait, problem: string): void {
  const starters = wait.jobs.filter((job) => job.isActive());
  console.warn(
    `${describeJobs(starters.length > 0 ? starters : findActiveJobs())} ${problem} of real time, so advance() is ` +
      "moving the fake clock without it. If it ends later, this test's result depends on the machine's speed. " +
      'Mock the call, or change the limit with advance(ms, { ioTimeout }).',
  );
}
