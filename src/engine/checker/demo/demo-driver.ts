import { SECOND } from '#lib/time.ts';
import type { Actor } from '../actor.ts';
import type { JobOptions } from '../queue/ledger.ts';
import { PRODUCER, WORKER_A } from '../queue/queue-driver.ts';
import { race } from '../race.ts';
import { follow } from '../search.ts';
import type { Trial } from '../trial.ts';
import { toTrialTime } from './call-log.ts';

/** A run stops once `take()` has returned this many more results than there are jobs. */
const SPARE_RESULTS = 2;
/** The most calls of `take()` in a run, which only a `nextDue()` that keeps waking the worker can reach. */
const MAX_TAKES = 70;

/* oxlint-disable no-await-in-loop -- a worker makes one call at a time */

/** Plays the producer and the workers without judging any result. It throws a `Failure` only if a call throws or hangs. */
export class DemoDriver {
  readonly trial: Trial;
  readonly #ids: unknown[] = [];
  #results = 0;
  #takes = 0;

  constructor(trial: Trial) {
    this.trial = trial;
  }

  get isCapped(): boolean {
    return this.#results >= this.#ids.length + SPARE_RESULTS || this.#takes >= MAX_TAKES;
  }

  /** Adds the jobs in order, after which the producer exits. */
  async add(jobs: Readonly<Record<string, JobOptions>>): Promise<void> {
    const { trial } = this;
    for (const [id, options] of Object.entries(jobs)) {
      this.#ids.push(id);
      trial.invoke(await trial.start(PRODUCER), 'add', [id, { ...options }]);
      await trial.finishCalls();
    }
    trial.stop(PRODUCER, 'exits');
  }

  /**
   * Repeats a turn for `ms` of virtual time, or until it returns false.
   * @param findNext gives the time of the next turn, and defaults to a second from now
   */
  async repeat(
    ms: number,
    turn: (index: number) => Promise<unknown>,
    findNext = async (): Promise<number> => this.trial.now + SECOND,
  ): Promise<void> {
    const { trial } = this;
    const end = trial.now + ms;
    // Slow calls use up the time, but every job still gets a turn.
    for (let index = 0; (trial.now < end || index <= this.#ids.length) && !this.isCapped; index += 1) {
      const next = await findNext();
      if (next > Math.max(end, trial.now) + SECOND) return trial.waitUntil(end);
      await trial.waitUntil(next);
      if ((await turn(index)) === false) return;
    }
  }

  /** Has the workers call `take()` at the same moment, and finish what they get unless `keeps` is set. */
  async take(workers = [WORKER_A], { keeps = false } = {}): Promise<{ readonly hasJob: boolean }> {
    const { trial } = this;
    const actors: Actor[] = [];
    for (const worker of workers) actors.push(await trial.start(worker));
    let hasJob = false;
    const receive = (actor: Actor, value: unknown): void => {
      this.#takes += 1;
      if (value !== null) this.#results += 1;
      if (!this.#ids.includes(value)) return;
      hasJob = true;
      if (!keeps && actor.hasExport('finish')) trial.invoke(actor, 'finish', [value]);
    };
    for (const actor of actors) trial.invoke(actor, 'take', [], (value) => receive(actor, value));
    await (actors.length > 1 ? race(trial, follow(workers)) : trial.finishCalls());
    return { hasJob };
  }

  /** When the worker should wake: at `nextDue()`, or in a second if that is not a time in the future. */
  async askNextDue(): Promise<number> {
    const { trial } = this;
    let due = 0;
    trial.invoke(await trial.start(WORKER_A), 'nextDue', [], (value) => (due = toTrialTime(value) ?? 0));
    await trial.finishCalls();
    return due > trial.now ? due : trial.now + SECOND;
  }
}
