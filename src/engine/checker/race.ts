import type { Actor, Call } from './actor.ts';
import { footprintOf, type Footprint } from './footprint.ts';
import { Retries } from './retries.ts';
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
 */
export type Chooser = (options: readonly Move[], getState: () => string, context?: ChoiceContext) => Move | undefined;

export interface ChoiceContext {
  /** Of the previous move, if it is known. */
  readonly footprint?: Footprint | undefined;
  /** Whether this run has left out a move that could have happened, so that the search is incomplete. */
  readonly hasSkipped?: boolean;
}

export interface RaceSettings {
  /** A call whose process may crash after any of its commands. */
  readonly victim?: Call | undefined;
  /** Lets one millisecond pass between any two commands, so that the processes read different times. */
  readonly mayTick?: boolean;
}

/** The longest that a command is held back while another process sleeps, in ms. */
const MAX_HOLD = 5000;
const MAX_COMMANDS_IN_PAUSE = 100;
/** A command that is repeated more often than this is taken for a retry loop, whose orders are no longer varied. */
const MAX_VARIED_REPEATS = 2;
/** A retry loop is followed this far in case it ends by itself. After that, it waits for a key to change. */
const MAX_FOLLOWED_REPEATS = 20;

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
  let hasSkipped = false;
  trial.recorder?.startRace();
  /* oxlint-disable no-await-in-loop -- each move depends on the one before */
  for (;;) {
    await trial.settle();
    const racers = trial.actors.filter(({ call, gate }) => call || gate.held.length > 0);
    if (racers.length === 0) break;
    const mayWait = canHold(trial, holdUntil) || racers.every(({ gate }) => gate.held.length === 0);
    const possible = racers.filter(({ gate }) => gate.held.length > 0 || mayWait);
    const eager = possible.filter((actor) => retries.count(actor) <= MAX_FOLLOWED_REPEATS);
    const retrying = eager.find((actor) => retries.count(actor) > MAX_VARIED_REPEATS);
    const options = listMoves(retrying ? [retrying] : eager.length > 0 ? eager : racers);
    hasSkipped ||= options.length < listMoves(racers).length;
    if (isTickLeft && lastSender && options.length > 1) options.push(TICK);
    if (victim && lastSender?.call === victim) options.push(CRASH);
    const isForced = options.length === 1 && (options[0] === WAIT || retrying !== undefined || eager.length === 0);
    const move = isForced ? options[0] : choose(options, () => getState(options), { footprint, hasSkipped });
    lastSender = racers.find(({ name }) => name === move);
    footprint = undefined;
    if (lastSender) {
      const request = lastSender.gate.held[0]!;
      const effects = trial.release(lastSender);
      retries.note(lastSender, request, effects);
      // Whether a crash is on offer depends on who moved last, so no two moves can then be swapped.
      if (!victim && !isForced) footprint = footprintOf(request, effects);
    } else if (move === TICK) {
      isTickLeft = false;
      trial.advance(trial.now + 1);
    } else if (move === CRASH) trial.stop(victim!.actor.name, 'crashes');
    else trial.advance();
  }
  /* oxlint-enable no-await-in-loop */
  trial.recorder?.endRace();
  choose([], () => getState([]), { footprint, hasSkipped });
}

/** A process that has no command ready can only move if the others wait for it. */
function listMoves(actors: readonly Actor[]): Move[] {
  const moves = actors.filter(({ gate }) => gate.held.length > 0).map(({ name }) => name);
  return moves.length < actors.length ? [...moves, WAIT] : moves;
}

/**
 * Pauses `slow` after one of its commands, while `fast` gets as far as it can. It follows a retry loop further than
 * {@link race} does, to see whether it gives up on a lock and carries on regardless.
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
  const hasSkipped = fast.call !== undefined;
  await trial.finishCalls();
  trial.recorder?.endRace();
  choose([], () => `${order.join()} end`, { hasSkipped });
}

/** No key may expire meanwhile, because a lock that expires under a paused holder breaks every design that has one. */
function canHold({ scheduler, server }: Trial, until: number): boolean {
  return scheduler.nextTime <= Math.min(until, server.nextExpiry() - START_TIME - 1);
}
