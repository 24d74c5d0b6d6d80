import timers from 'node:timers';
import { followClock, realTime } from './clock/current-clock.ts';
import { afterMicrotasks } from './clock/fake-timers.ts';
import type { TrackedClock } from './clock/tracked-clock.ts';
import { pause } from './real-io/real-timers.ts';

/** Read now, before a test can replace it. */
const { setImmediate } = timers;

/** The event loop gets a turn after this many replies at one fake instant, so that the runner's timeout can fire. */
const REPLIES_PER_TURN = 500;
/** At one instant, a loop is taken to be endless after this many reads of unchanged data, or repeats of a job. */
export const DEFAULT_LOOP_LIMIT = 12_000;
/** Ends any other loop, if no timeout does. It grows with the limit. Adding and running a job takes about three replies. */
const MAX_REPLIES = 1_000_000;
/** In real ms. It only decides when a hint is printed. */
const HINT_AFTER = 1500;

const ADVICE =
  'Under fake timers, commands take no time, so a loop that only awaits Redis stops the clock. ' +
  'Call `await redis.advance(ms)` inside a polling loop, or give a job that adds itself again a delay.';

/**
 * Returns the message for an endless loop, and also fails any call that is advancing the clock. An error reply alone
 * is not enough, because a worker would catch it and the test could pass.
 */
export function reportEndlessLoop(culprit: string, limit: number): string {
  const message =
    `${culprit} seems to be in an endless loop. ${ADVICE} ` +
    `If the loop does end, raise its limit from ${limit} with createRedis({ loopLimit }).`;
  const clock = followClock();
  if (clock?.fake.duringTick) {
    clock.runAt(clock.fake.now, () => {
      throw new Error(message);
    });
  }
  return message;
}

/** Delivers a server's replies, and stops a loop of commands from freezing the test runner. */
export class LoopGuard {
  #instant = { time: NaN, realStart: 0, replies: 0, hasHinted: false };
  readonly #repeats = new Map<string, number>();
  readonly #limit: number;
  /** The deliveries that are waiting, oldest first. */
  readonly #deliveries: (() => void)[] = [];
  #isDeliveryScheduled = false;
  /** Whether the event loop is having its turn. */
  #isHeld = false;

  constructor(limit: number) {
    this.#limit = limit;
  }

  /** Call when the data changes, which may end a loop that is waiting for that. */
  noteChange(): void {
    if (this.#repeats.size > 0) this.#repeats.clear();
  }

  /** Counts a round trip. Returns an error reply to send instead, if the request is part of an endless loop. */
  count(request: string): string | undefined {
    const time = followClock()?.fake.now ?? NaN;
    if (time !== this.#instant.time) {
      this.#instant = { time, realStart: realTime(), replies: 0, hasHinted: false };
      this.noteChange();
    }
    const repeats = (this.#repeats.get(request) ?? 0) + 1;
    this.#repeats.set(request, repeats % this.#limit);
    this.#instant.replies += 1;
    if (this.#instant.replies % REPLIES_PER_TURN === 0) this.#giveTurn(followClock()!);
    const isEndless =
      repeats === this.#limit || this.#instant.replies > MAX_REPLIES * Math.max(1, this.#limit / DEFAULT_LOOP_LIMIT);
    return isEndless ? `-ERR ${reportEndlessLoop('A Redis command', this.#limit)}\r\n` : undefined;
  }

  /**
   * Under fake timers, a reply arrives before the runner can fire the next timer. Under real ones, it waits for the
   * event loop as it would on a socket, so that a loop of commands cannot starve the timers.
   */
  deliver(flush: () => void): void {
    if (!this.#isHeld && !followClock()) return void setImmediate(flush);
    this.#deliveries.push(flush);
    this.#scheduleDelivery();
  }

  /**
   * As with sockets, the promise callbacks of one reply finish before the next reply arrives. Otherwise, a worker could
   * read a retry's due time from its marker, and then forget it while it finishes handling the failure.
   */
  #scheduleDelivery(): void {
    if (this.#isDeliveryScheduled || this.#deliveries.length === 0) return;
    this.#isDeliveryScheduled = true;
    afterMicrotasks(() => {
      this.#isDeliveryScheduled = false;
      if (this.#isHeld) return;
      const flush = this.#deliveries.shift()!;
      this.#scheduleDelivery();
      flush();
    });
  }

  /** Holds the replies until the event loop has had a turn. A fake timer stops the clock from moving on meanwhile. */
  #giveTurn(clock: TrackedClock): void {
    if (this.#isHeld) return;
    let isReleased = false;
    const release = (): void => {
      if (isReleased) return;
      isReleased = true;
      this.#isHeld = false;
      cancel();
      this.#scheduleDelivery();
    };
    const cancel = clock.runAt(clock.fake.now, release);
    void pause(clock.fake, 'turn').then(release);
    this.#isHeld = true;
    this.#hintIfSlow();
  }

  /** A loop that writes looks the same as a large batch of jobs, so this only explains the timeout that may follow. */
  #hintIfSlow(): void {
    const instant = this.#instant;
    if (instant.hasHinted || realTime() - instant.realStart < HINT_AFTER) return;
    instant.hasHinted = true;
    console.warn(
      `Redis has answered ${instant.replies} requests while the clock stood still. ` +
        `If this test times out, look for an endless loop. ${ADVICE}`,
    );
  }
}
