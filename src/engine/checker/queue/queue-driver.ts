import { DAY, formatDuration } from '#lib/time.ts';
import { code } from '#lib/words.ts';
import type { Actor } from '../actor.ts';
import { describeValue } from '../describe-error.ts';
import { Failure, type FailureDetails } from '../failure.ts';
import { overtake, race, type Chooser } from '../race.ts';
import { START_TIME, type Trial } from '../trial.ts';
import { LEASE, Ledger, TOLERANCE, type Job, type JobOptions } from './ledger.ts';
import { IDLE_DAYS, type RuleName } from './rules.ts';

/** Runs on an empty queue. It may contain one race, and is then repeated for every order. */
export type Scenario = (queue: QueueDriver) => Promise<void>;

export type NewJob = readonly [id: string, options?: JobOptions | undefined];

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
export const SECOND_PRODUCER = 'Producer 2';
export const WORKER_A = 'Worker A';
export const WORKER_B = 'Worker B';

/** When a worker asks again for a job that it should have got, in ms after the first time. */
const RETRIES = [0, 1, TOLERANCE / 2, TOLERANCE];

/* oxlint-disable no-await-in-loop -- a worker makes one call at a time */

/** Plays the producers and workers of one trial. Every method throws a `Failure` when the reader's queue misbehaves. */
export class QueueDriver {
  readonly trial: Trial;
  readonly ledger = new Ledger();
  /** The rule that covers what the queue has just been put through. Any later failure breaks this one too. */
  ruleUnderTest: RuleName | undefined;
  readonly #choose: Chooser;

  constructor(trial: Trial, choose: Chooser) {
    this.trial = trial;
    this.#choose = choose;
  }

  async add(id: string, options?: JobOptions, producer = PRODUCER): Promise<Job> {
    const job = this.#startAdd(await this.trial.start(producer), [id, options]);
    await this.trial.finishCalls();
    return job;
  }

  async addAll(jobs: readonly NewJob[]): Promise<void> {
    for (const [id, options] of jobs) await this.add(id, options);
  }

  /** Adds a job, and lets the search crash the producer after any of its commands. */
  async interruptAdd(newJob: NewJob): Promise<Job> {
    const { trial, ledger } = this;
    const actor = await trial.start(PRODUCER);
    const job = this.#startAdd(actor, newJob);
    await race(trial, this.#choose, { victim: actor.call });
    if (ledger.unfinished.has(job)) return job;
    ledger.end(job, trial.now);
    this.ruleUnderTest = 'crashInWrite';
    return job;
  }

  /** Adds a job while a second producer adds `rival` or, without one, while a worker calls `take()`. */
  async raceAdd(newJob: NewJob, rival?: NewJob, { keeps = false } = {}): Promise<void> {
    const producer = await this.trial.start(PRODUCER);
    const other = await this.trial.start(rival ? SECOND_PRODUCER : WORKER_A);
    this.ruleUnderTest = 'overlap';
    this.#startAdd(producer, newJob);
    if (rival) this.#startAdd(other, rival);
    else this.#startTake(other, keeps);
    await race(this.trial, this.#choose);
  }

  /** @param ms how much virtual time passes */
  wait(ms: number): Promise<void> {
    return this.trial.waitUntil(this.trial.now + ms);
  }

  /** Waits until every job has been due for a second. Processes exit before a long wait, in case they run timers. */
  async waitUntilAllDue(): Promise<void> {
    const { trial, ledger } = this;
    const time = Math.max(trial.now, ...ledger.waiting.map(({ dueBy }) => dueBy)) + TOLERANCE + 1;
    if (time - trial.now > LEASE) for (const name of [PRODUCER, SECOND_PRODUCER, WORKER_A]) trial.stop(name, 'exits');
    await trial.waitUntil(time);
  }

  /** Ends every process, and leaves Redis alone for {@link IDLE_DAYS} days. */
  async idle(): Promise<void> {
    for (const name of [PRODUCER, SECOND_PRODUCER, WORKER_A, WORKER_B]) this.trial.stop(name, 'exits');
    this.ruleUnderTest = 'idle';
    await this.wait(IDLE_DAYS * DAY);
    this.ledger.expireLeases();
  }

  /** Crashes the first worker, and waits until its leases must have run out. */
  async crashAndExpire(): Promise<void> {
    this.trial.stop(WORKER_A, 'crashes');
    await this.wait(LEASE + TOLERANCE + 2);
    this.ledger.expireLeases();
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

  /** Finishes a job, and lets the search crash the worker between any two of its commands. */
  async interruptFinish(job: Job): Promise<void> {
    const actor = await this.trial.start(job.taken!.by);
    this.#startFinish(actor, job);
    await race(this.trial, this.#choose, { victim: actor.call });
    if (job.finishedBy) return;
    this.ledger.abandon(job);
    this.ruleUnderTest = 'crashInWrite';
  }

  /** Finishes a job while a second worker takes another and crashes. */
  async raceFinish(job: Job): Promise<void> {
    const worker = await this.trial.start(job.taken!.by);
    const other = await this.trial.start(WORKER_B);
    this.ruleUnderTest = 'overlap';
    this.#startFinish(worker, job);
    this.#startTake(other, true);
    await race(this.trial, this.#choose);
    this.trial.stop(WORKER_B, 'crashes');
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
      rules: [due!.hasReturned ? 'lease' : 'delivery'],
      deadline: askedAt + TOLERANCE,
    });
  }

  /** Takes every job that is due, then asks once more. */
  async drain(workers = [WORKER_A], options = { keeps: false }): Promise<void> {
    while (this.ledger.waiting.some(({ dueBy }) => dueBy <= this.trial.now)) await this.expectJob(workers, options);
    for (const worker of workers) await this.take(worker, options);
  }

  /**
   * Compares `nextDue()` with the earliest delayed job.
   * @param interrupted a job that may not have been added; if `nextDue()` reports a job, this one must run
   */
  async checkNextDue(interrupted?: Job): Promise<void> {
    const { trial, ledger } = this;
    trial.invoke(await trial.start(WORKER_A), 'nextDue', [], (value) => {
      if (interrupted && value !== null) ledger.confirm(interrupted);
      judgeNextDue(value, ledger.waiting.toSorted((a, b) => a.dueBy - b.dueBy)[0]);
    });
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
    if (!this.trial.actors.includes(first)) this.ruleUnderTest = 'crashInTake';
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
            rules: ['lease'],
          });
      }
      if (missing.size === 0) return;
    }
    const { id } = [...missing][0]!;
    throw new Failure(`${code(id)} did not come back after the crash.`, { jobs: [id], rules: ['lease'], deadline });
  }

  /** Waits for any lease to run out, and expects no finished job to come back. */
  async expectNoReturn(worker: string): Promise<void> {
    await this.take(worker);
    await this.wait(LEASE + TOLERANCE + 2);
    await this.take(worker);
    await this.wait(1);
    await this.take(worker);
  }

  #startAdd(actor: Actor, [id, options]: NewJob): Job {
    const { trial, ledger } = this;
    const job = ledger.begin(id, options ?? {}, trial.now);
    trial.invoke(actor, 'add', options ? [id, { ...options }] : [id], () => {
      ledger.end(job, trial.now);
      ledger.confirm(job);
      // A producer may exit as soon as add() returns.
      if (actor.gate.held.length > 0) trial.stop(actor.name, 'exits');
    });
    return job;
  }

  #startTake(actor: Actor, keeps: boolean, onReturn?: (job: Job | undefined) => void): void {
    this.trial.invoke(actor, 'take', [], (value, call) => {
      const job = this.ledger.take(value, call, this.trial.now);
      onReturn?.(job);
      if (job && !keeps) this.#startFinish(actor, job);
    });
  }

  #startFinish(actor: Actor, job: Job): void {
    if (actor.hasExport('finish'))
      this.trial.invoke(actor, 'finish', [job.id], () => this.ledger.finish(job, 'finish'));
    else this.ledger.finish(job, 'take');
  }
}

function judgeNextDue(value: unknown, job: Job | undefined): void {
  const returned = `\`nextDue()\` returned ${code(describeValue(value))}`;
  if (!job) {
    if (value === null) return;
    throw new Failure(`${returned} instead of \`null\` for an empty queue.`, { rules: ['emptyQueue'] });
  }
  const expected = START_TIME + job.dueFrom;
  // A fraction of a millisecond may be a tie-breaker, or come from Redis's clock.
  if (typeof value === 'number' && value > expected - 1 && value <= START_TIME + job.dueBy + 1) return;
  const details: FailureDetails = {
    jobs: [job.id],
    rules: ['nextDue'],
    explanation: `The earliest job is ${code(job.id)}, which is due at ${expected}.`,
  };
  if (typeof value === 'string')
    throw new Failure(`${returned}, which is a string instead of a number.`, {
      ...details,
      explanation: 'Redis sends scores as strings. Convert the score with `Number()`.',
    });
  throw new Failure(`${returned} instead of the due time of ${code(job.id)}.`, details);
}
