import { formatDuration } from '#lib/time.ts';
import { code } from '#lib/words.ts';
import type { Actor } from '../actor.ts';
import { describeValue } from '../describe-error.ts';
import { Failure } from '../failure.ts';
import { overtake, race, type Chooser } from '../race.ts';
import { START_TIME, type Trial } from '../trial.ts';
import { LEASE, Ledger, TOLERANCE, type Job } from './ledger.ts';

export interface JobOptions {
  /** In ms. */
  readonly delay?: number;
  readonly priority?: number;
}

export interface RaceOptions {
  /** Skips `finish()`. */
  readonly keeps?: boolean;
  /** Lets the first worker die between two commands of `take()`. */
  readonly mayCrash?: boolean;
  /** Has the last worker call `take()` a second time if it gets nothing. */
  readonly asksAgain?: boolean;
  /** Starts the workers a millisecond apart, and lets another pass at any point. */
  readonly isStaggered?: boolean;
  /** Tries only the orders in which the first worker pauses once, for as long as the second needs. */
  readonly pauses?: boolean;
}

export const PRODUCER = 'Producer';
export const WORKER_A = 'Worker A';
export const WORKER_B = 'Worker B';

/** When a worker asks again for a job that it should have got, in ms after the first time. */
const RETRIES = [0, 1, TOLERANCE / 2, TOLERANCE];

/* oxlint-disable no-await-in-loop -- a worker makes one call at a time */

/** Plays the producers and workers of one trial. Every method throws a `Failure` when the reader's queue misbehaves. */
export class QueueDriver {
  readonly trial: Trial;
  readonly ledger = new Ledger();
  readonly #choose: Chooser;

  constructor(trial: Trial, choose: Chooser) {
    this.trial = trial;
    this.#choose = choose;
  }

  async add(id: string, options?: JobOptions, producer = PRODUCER): Promise<Job> {
    const { trial } = this;
    const { delay = 0, priority = 1 } = options ?? {};
    const actor = await trial.start(producer);
    const dueFrom = trial.now + delay;
    trial.invoke(actor, 'add', options ? [id, { ...options }] : [id], () => {
      // A producer may exit as soon as add() returns.
      if (actor.gate.held.length > 0) trial.stop(producer, 'exits');
    });
    await trial.finishCalls();
    const job = { id, delay, priority, dueFrom, dueBy: trial.now + delay };
    this.ledger.add(job);
    return job;
  }

  /** @param ms how much virtual time passes */
  wait(ms: number): Promise<void> {
    return this.trial.waitUntil(this.trial.now + ms);
  }

  /** Calls `take()` once, and finishes the job unless `keeps` is set. */
  async take(worker = WORKER_A, { keeps = false } = {}): Promise<Job | undefined> {
    let job: Job | undefined;
    this.#startTake(await this.trial.start(worker), keeps, (taken) => (job = taken));
    await this.trial.finishCalls();
    return job;
  }

  async finish(job: Job): Promise<void> {
    this.#startFinish(await this.trial.start(job.taken!.by), job);
    await this.trial.finishCalls();
  }

  /** Takes one job, given that one is due. The workers take turns to ask. */
  async expectJob(workers = [WORKER_A], options = { keeps: false }): Promise<Job> {
    const { trial, ledger } = this;
    const askedAt = trial.now;
    const [due] = ledger.waiting.toSorted((a, b) => a.dueBy - b.dueBy);
    for (const ms of RETRIES) {
      await trial.waitUntil(askedAt + ms);
      for (const worker of workers) {
        const job = await this.take(worker, options);
        if (job) return job;
      }
    }
    throw new Failure(`${code(due!.id)} was due, but no worker got it.`, {
      jobs: [due!.id],
      deadline: askedAt + TOLERANCE,
    });
  }

  /** Takes every job that is due, then asks once more. */
  async drain(workers = [WORKER_A]): Promise<void> {
    while (this.ledger.waiting.some(({ dueBy }) => dueBy <= this.trial.now)) await this.expectJob(workers);
    for (const worker of workers) await this.take(worker);
  }

  /** Compares `nextDue()` with the earliest delayed job. */
  async checkNextDue(): Promise<void> {
    const { trial, ledger } = this;
    const [job] = ledger.waiting.toSorted((a, b) => a.dueBy - b.dueBy);
    trial.invoke(await trial.start(WORKER_A), 'nextDue', [], (value) => judgeNextDue(value, job));
    await trial.finishCalls();
  }

  /** Has the workers call `take()` at the same moment, in the order of commands that the search picks. */
  async race(workers: readonly string[], options: RaceOptions = {}): Promise<void> {
    const { keeps = false, mayCrash = false, asksAgain = false, pauses = false, isStaggered = false } = options;
    const actors: Actor[] = [];
    for (const worker of workers) actors.push(await this.trial.start(worker));
    const [first, last] = [actors[0]!, actors.at(-1)!];
    this.ledger.rules = [];
    for (const actor of actors) {
      if (isStaggered && actor !== first) {
        await this.trial.settle();
        this.trial.advance(this.trial.now + 1);
      }
      this.#startTake(actor, keeps || (mayCrash && actor === first), (job) => {
        if (!job && asksAgain && actor === last) this.#startTake(actor, keeps);
      });
    }
    if (pauses) await overtake(this.trial, this.#choose, first, last);
    else await race(this.trial, this.#choose, { victim: mayCrash ? first.call : undefined, mayTick: isStaggered });
  }

  /**
   * Expects `worker` to get every unfinished job once its lease has run out, and finishes each unless `keeps` is set.
   * @param options `since` is when the last of those leases can have begun, and defaults to now
   */
  async expectRecovery(worker: string, { keeps = false, since = this.trial.now } = {}): Promise<void> {
    const { trial, ledger } = this;
    const deadline = since + LEASE + TOLERANCE;
    const missing = new Set([...ledger.unfinished].filter(({ dueBy, taken }) => (taken?.from ?? dueBy) <= since));
    const firstTake = Math.min(since, ...[...missing].map(({ taken }) => taken?.from ?? since));
    const tooEarly = [since, firstTake + LEASE / 2, firstTake + LEASE - TOLERANCE - 1];
    const times = [...tooEarly, since + LEASE + 2, deadline, deadline + 2];
    for (const time of times) {
      await trial.waitUntil(time);
      while (missing.size > 0) {
        const askedAt = trial.now;
        const job = await this.take(worker, { keeps });
        if (!job) break;
        missing.delete(job);
        if (trial.now > Math.max(askedAt, deadline) + TOLERANCE)
          throw new Failure(`${code(job.id)} took ${formatDuration(trial.now - since)} to come back.`, {
            jobs: [job.id],
          });
      }
      if (missing.size === 0) return;
    }
    const { id } = [...missing][0]!;
    throw new Failure(`${code(id)} did not come back after the crash.`, { jobs: [id], deadline });
  }

  /** Waits for any lease to run out, and expects no finished job to come back. */
  async expectNoReturn(worker: string): Promise<void> {
    await this.take(worker);
    await this.wait(LEASE + TOLERANCE + 2);
    await this.take(worker);
    await this.wait(1);
    await this.take(worker);
  }

  #startTake(actor: Actor, keeps: boolean, onReturn?: (job: Job | undefined) => void): void {
    this.trial.invoke(actor, 'take', [], (value, call) => {
      const job = this.ledger.take(value, call, this.trial.now);
      onReturn?.(job);
      if (job && !keeps) this.#startFinish(actor, job);
    });
  }

  #startFinish(actor: Actor, job: Job): void {
    if (actor.hasExport('finish')) this.trial.invoke(actor, 'finish', [job.id], () => this.ledger.finish(job));
    else this.ledger.finish(job);
  }
}

function judgeNextDue(value: unknown, job: Job | undefined): void {
  const returned = `\`nextDue()\` returned ${code(describeValue(value))}`;
  if (!job) {
    if (value === null) return;
    throw new Failure(`${returned} instead of \`null\` for an empty queue.`);
  }
  const expected = START_TIME + job.dueFrom;
  // A fraction of a millisecond may be a tie-breaker, or come from Redis's clock.
  if (typeof value === 'number' && value > expected - 1 && value <= START_TIME + job.dueBy + 1) return;
  const details = { jobs: [job.id], explanation: `The earliest job is ${code(job.id)}, which is due at ${expected}.` };
  if (typeof value === 'string')
    throw new Failure(`${returned}, which is a string instead of a number.`, {
      ...details,
      explanation: 'Redis sends scores as strings. Convert the score with `Number()`.',
    });
  throw new Failure(`${returned} instead of the due time of ${code(job.id)}.`, details);
}
