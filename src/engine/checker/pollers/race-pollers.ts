import { contentOf } from '#engine/redis/index.ts';
import { code } from '#lib/words.ts';
import type { Actor } from '../actor.ts';
import { Failure } from '../failure.ts';
import { isScript } from '../trial-server.ts';
import { WAIT, type Chooser } from '../race.ts';
import { START_TIME, type Trial } from '../trial.ts';
import { Billing, type DueTimes } from './billing.ts';
import type { PollerEvent } from './describe-events.ts';

export interface PollerScenario {
  readonly dueTimes: DueTimes;
  /** When the second poller starts, in ms. */
  readonly secondStart: number;
}

/**
 * How long the pollers may be paused in one race, in ms. It is longer than an invoice may be late, so a leader's lease
 * that is short enough for the other poller to take over in time can also run out while the leader is paused.
 */
const MAX_PAUSE = 8000;
/** How long a race goes on after the last charge or pause, in case a poller is asleep with an old list of invoices. */
const QUIET_PERIOD = 5000;
/** Invoices that are due by this time must have been charged by then. */
export const RACE_LENGTH = 45_000;
/** Each repeated command takes this many ms longer than the last, so that a tight loop cannot use up the search. */
const REPEAT_DELAY = 10;
const TIMESTAMPS = new RegExp(`${String(START_TIME).slice(0, 5)}\\d{8}`, 'g');

/**
 * Races two copies of a script that never returns. `race()` cannot, because it ends when its calls do.
 * A poller's command is a move unless it has already sent that command while Redis held the same data.
 */
export class PollerRace {
  readonly events: PollerEvent[] = [];
  readonly #trial: Trial;
  readonly #billing: Billing;
  readonly #secondStart: number;
  /** Commands are only reordered from this time on. */
  readonly #firstDue: number;
  readonly #sent = new Set<string>();
  readonly #repeats = new Map<Actor, number>();
  #pauseLeft = MAX_PAUSE;
  #quietSince = 0;

  constructor(trial: Trial, { dueTimes, secondStart }: PollerScenario) {
    this.#trial = trial;
    this.#billing = new Billing(trial, dueTimes);
    this.#secondStart = secondStart;
    this.#firstDue = Math.min(...Object.values(dueTimes));
  }

  /* oxlint-disable no-await-in-loop -- each move depends on the one before */

  /** @throws {Failure} */
  async run(choose: Chooser): Promise<void> {
    const trial = this.#trial;
    trial.launch('poller-1', { isMain: true });
    trial.scheduler.schedule(this.#secondStart, () => trial.launch('poller-2', { isMain: true }));
    for (;;) {
      const senders = await this.#runToNextMove();
      if (trial.now >= this.#end) break;
      const [first, second] = senders;
      const options = senders.map(({ name }) => name);
      if (first && !second && this.#pauseLeft > 0) options.push(WAIT);
      const hasChoice = options.length > 1 && trial.now >= this.#firstDue;
      const move = hasChoice ? choose(options, () => this.#getState()) : options[0];
      if (!first) trial.advance(this.#end);
      else if (move === WAIT) await this.#pause(first);
      else this.#release(senders.find(({ name }) => name === move)!);
    }
    const unpaid = this.#billing.findUnpaid(RACE_LENGTH);
    if (unpaid) throw new Failure(`The pollers can leave ${code(unpaid)} uncharged.`);
    await trial.checkForErrors();
    choose([], () => this.#getState());
  }

  /** Holds a poller's command back until the other poller has a move. */
  async #pause(poller: Actor): Promise<void> {
    const trial = this.#trial;
    const start = trial.now;
    const until = start + this.#pauseLeft;
    const event = { kind: 'pause' as const, poller: poller.name, ms: 0 };
    this.events.push(event);
    do {
      trial.advance(until);
      event.ms = trial.now - start;
    } while ((await this.#runToNextMove(poller)).length === 0 && trial.now < until);
    this.#pauseLeft -= event.ms;
    this.#quietSince = trial.now;
  }

  /** Lets repeated commands through, and returns the pollers that have a new one ready. */
  async #runToNextMove(paused?: Actor): Promise<Actor[]> {
    for (;;) {
      await this.#trial.settle();
      const senders = this.#trial.actors.filter((actor) => actor !== paused && actor.gate.held.length > 0);
      const repeater = senders.find((actor) => this.#sent.has(this.#getSignature(actor)));
      if (!repeater) return senders;
      const repeats = (this.#repeats.get(repeater) ?? 0) + 1;
      this.#release(repeater);
      this.#repeats.set(repeater, repeats);
      repeater.process.freeze(repeats * REPEAT_DELAY);
    }
  }

  /* oxlint-enable no-await-in-loop */

  get #end(): number {
    const isPaid = this.#billing.findUnpaid(RACE_LENGTH) === undefined;
    const isHeld = this.#trial.actors.some(({ gate }) => gate.held.length > 0);
    return isPaid && !isHeld ? Math.min(this.#quietSince + QUIET_PERIOD, RACE_LENGTH) : RACE_LENGTH;
  }

  #release(poller: Actor): void {
    const request = poller.gate.held[0]!;
    this.#sent.add(this.#getSignature(poller));
    this.#repeats.delete(poller);
    // A copy, because the simulator goes on adding to the list when the charges are collected.
    const effects = [...this.#trial.release(poller)];
    const charges = this.#billing.collect();
    if (charges.length === 0 || effects.length > 1)
      this.events.push({ kind: 'command', poller: poller.name, request, effects });
    for (const invoice of charges) {
      this.events.push({ kind: 'charge', poller: poller.name, invoice });
      this.#billing.charge(invoice, request);
      this.#quietSince = this.#trial.now;
    }
  }

  /** Leaves out times, the values of strings and most arguments, because a lock's token may be new on every poll. */
  #getSignature({ name, gate }: Actor): string {
    const { db } = this.#trial.redis;
    const request = gate.held[0]!;
    const words = request.words.filter(
      (word, index) => index < (isScript(request.name) ? 4 : 2) || word.includes('invoice'),
    );
    const data = [...db.keys()].toSorted().map((key) => {
      const value = db.get(key)!;
      return typeof value === 'string' ? key : [key, contentOf(value)];
    });
    return JSON.stringify([name, words, data]).replaceAll(TIMESTAMPS, '');
  }

  #getState(): string {
    const { now, server, actors } = this.#trial;
    const pollers = actors.map(({ gate }) => [gate.history, gate.held.length, gate.watchState]);
    return JSON.stringify([now, this.#pauseLeft, server.dump(), pollers]);
  }
}
