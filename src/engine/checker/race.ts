import { WatchedKeys, type Effect } from '#engine/redis/index.ts';
import type { Actor, Call } from './actor.ts';
import { footprintOf, type Footprint } from './footprint.ts';
import type { Request } from './gate.ts';
import { isScript } from './trial-server.ts';
import { START_TIME, type Trial } from './trial.ts';

/** A process's name, which releases its next command, or one of the special moves. */
export type Move = string;
/** Holds back the commands that are ready until a sleeping process wakes. */
export const WAIT: Move = 'wait';
export const CRASH: Move = 'crash';
const TICK: Move = 'tick';
const PAUSE: Move = 'pause';

/**
 * Picks the next move. It is also called with no options when the race is over.
 * @param getState returns equal strings in states from which the race continues in the same ways
 * @param footprint of the previous move, if it is known
 */
export type Chooser = (options: readonly Move[], getState: () => string, footprint?: Footprint) => Move | undefined;

export interface RaceSettings {
  /** A call whose process may crash after any of its commands. */
  readonly victim?: Call | undefined;
  /** Lets one millisecond pass between any two commands, so that the processes read different times. */
  readonly mayTick?: boolean;
}

/** The longest that a command is held back while another process sleeps, in ms. */
const MAX_HOLD = 5000;
const MAX_COMMANDS_IN_PAUSE = 100;
/** Unix times of the trial, which differ between otherwise identical retries. */
const TIMESTAMP = new RegExp(`^\\(?${String(START_TIME).slice(0, 5)}\\d{8}`);

/** Runs the calls that have been started, one command at a time, until all have returned. */
export async function race(
  trial: Trial,
  choose: Chooser,
  { victim, mayTick = false }: RaceSettings = {},
): Promise<void> {
  const holdUntil = trial.now + MAX_HOLD;
  const retries = new Retries(trial);
  const getState = (options: readonly Move[]): string =>
    JSON.stringify([
      [trial.now, trial.server.dump(), options, isTickLeft],
      trial.actors.map(({ name, gate }) => [name, gate.history, gate.held.length, gate.watchState]),
    ]);
  let isTickLeft = mayTick;
  let lastSender: Actor | undefined;
  let footprint: Footprint | undefined;
  trial.recorder?.startRace();
  /* oxlint-disable no-await-in-loop -- each move depends on the one before */
  for (;;) {
    await trial.settle();
    const racers = trial.actors.filter(({ call, gate }) => call || gate.held.length > 0);
    if (racers.length === 0) break;
    const senders = racers.filter(({ gate }) => gate.held.length > 0);
    const eager = racers.filter((actor) => !retries.isStalled(actor));
    const sleepers = eager.filter((actor) => !senders.includes(actor));
    const options = eager.filter((actor) => senders.includes(actor)).map(({ name }) => name);
    if (options.length > 0 && sleepers.length > 0 && canHold(trial, holdUntil)) options.push(WAIT);
    if (isTickLeft && lastSender && options.length > 1) options.push(TICK);
    if (victim && lastSender?.call === victim) {
      if (options.length === 0) options.push(senders[0]?.name ?? WAIT);
      options.push(CRASH);
    }
    const move = options.length > 0 ? choose(options, () => getState(options), footprint) : (senders[0]?.name ?? WAIT);
    lastSender = racers.find(({ name }) => name === move);
    footprint = undefined;
    if (lastSender) {
      const request = lastSender.gate.held[0]!;
      const effects = trial.release(lastSender);
      retries.note(lastSender, request, effects);
      // Whether a crash is on offer depends on who moved last, so no two moves can then be swapped.
      if (!victim && options.length > 0) footprint = footprintOf(request, effects);
    } else if (move === TICK) {
      isTickLeft = false;
      trial.advance(trial.now + 1);
    } else if (move === CRASH) trial.stop(victim!.actor.name, 'crashes');
    else trial.advance();
  }
  /* oxlint-enable no-await-in-loop */
  trial.recorder?.endRace();
  choose([], () => getState([]), footprint);
}

/**
 * Pauses `slow` after one of its commands, while `fast` gets as far as it can. Unlike {@link race}, this follows a retry
 * loop to its end, where it may give up on a lock and carry on regardless.
 */
export async function overtake(trial: Trial, choose: Chooser, slow: Actor, fast: Actor): Promise<void> {
  const holdUntil = trial.now + MAX_HOLD;
  const order: Move[] = [];
  trial.recorder?.startRace();
  /* oxlint-disable no-await-in-loop -- each move depends on the one before */
  await trial.settle();
  while (slow.gate.held.length > 0 && order.at(-1) !== PAUSE) {
    trial.release(slow);
    await trial.settle();
    if (slow.gate.held.length > 0) order.push(choose([slow.name, PAUSE], () => order.join())!);
  }
  for (let moves = 0; fast.call && moves < 2 * MAX_COMMANDS_IN_PAUSE; moves += 1) {
    if (fast.gate.held.length > 0) trial.release(fast);
    else if (canHold(trial, holdUntil)) trial.advance();
    else break;
    await trial.settle();
  }
  /* oxlint-enable no-await-in-loop */
  await trial.finishCalls();
  trial.recorder?.endRace();
  choose([], () => `${order.join()} end`);
}

/** No key may expire meanwhile, because a lock that expires under a paused holder breaks every design that has one. */
function canHold({ scheduler, server }: Trial, until: number): boolean {
  return scheduler.nextTime <= Math.min(until, server.nextExpiry() - START_TIME - 1);
}

/** Recognises retry loops, which would otherwise give a race endlessly many orders. */
class Retries {
  readonly #trial: Trial;
  /** What each call has tried since it last changed a key, and whether it has begun to repeat itself. */
  readonly #attempts = new WeakMap<Call, { seen: Set<string>; keys: WatchedKeys; isRepeating: boolean }>();

  constructor(trial: Trial) {
    this.#trial = trial;
  }

  /** Whether the process is repeating commands, and the keys that they read have not changed. */
  isStalled({ call }: Actor): boolean {
    const attempts = call && this.#attempts.get(call);
    return attempts !== undefined && attempts.isRepeating && !attempts.keys.changed;
  }

  note({ call }: Actor, { name, words, reply }: Request, effects: readonly Effect[]): void {
    if (!call) return;
    if (effects.some(({ hasChanged }) => hasChanged)) return void this.#attempts.delete(call);
    let attempts = this.#attempts.get(call);
    if (!attempts || attempts.keys.changed) {
      attempts = { seen: new Set(), keys: new WatchedKeys(this.#trial.redis.db), isRepeating: false };
      this.#attempts.set(call, attempts);
    }
    // A lock's token may be new on every attempt.
    const stable = name.startsWith('SET') ? words.slice(0, 2) : isScript(name) ? effects.map((e) => e.words[1]) : words;
    const signature = JSON.stringify([stable.map((word) => word?.replace(TIMESTAMP, '')), reply]);
    attempts.isRepeating = attempts.seen.has(signature);
    attempts.seen.add(signature);
    attempts.keys.add(effects.flatMap((effect) => effect.words.slice(1, 3)));
  }
}
