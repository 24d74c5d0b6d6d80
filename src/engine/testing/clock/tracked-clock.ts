import { listTimers, type FakeClock } from './fake-timers.ts';
import { findTimerOrigin, type TimerKind } from './timer-origin.ts';

/** The blocking command of an idle `Worker` or `QueueEvents`. */
export interface Poll {
  /** Puts the client behind the other blocked clients. */
  readonly requeue: () => void;
  /**
   * With no due time to wait for, a worker with a concurrency above 1 alternates between two ways of waiting, which
   * fetch jobs in different orders. The server cannot see a worker's concurrency.
   */
  readonly mayAlternate: boolean;
  /** Whether the application is waiting for it in `getNextJob()`, and so would notice if it were skipped. */
  readonly isManual: boolean;
}

/** A pending timer of BullMQ, ioredis or the server. Times are in ms. */
export interface Timer {
  readonly kind: TimerKind;
  /** The same for each timer that one loop starts. */
  readonly site: string;
  readonly delay: number;
  readonly callback: () => void;
  /** Set for the timeout of a poll. */
  readonly poll?: Poll | undefined;
  /** What `setTimeout` returned to the library. */
  handle?: unknown;
  /** The length of its loop's cycle. It is set only while the loop is being skipped. */
  period?: number | undefined;
  /** Runs before the callback. It either arms the timer again and returns true, or lets the timer fire. */
  standIn?: (() => boolean) | undefined;
  startedAt: number;
  /** The timer from the same site that ended as this one started, and whether it fired or was cleared. */
  previous?: Ending | undefined;
}

/** Whoever has taken timers off a clock. */
interface Skipper {
  /** Called when a queue changes or a client leaves. */
  interrupt(): void;
  /** Called before anything that must find the timers and keys as polling would have left them. */
  wake(): void;
  /** Whether a skipped loop is making a real poll at this instant, so that its timers are expected to change. */
  readonly isPolling: boolean;
  /** Skips a timer that continues such a loop. */
  skip(timer: Timer, period: number): void;
  stop(): void;
}

/** How a timer ended. */
interface Ending extends Readonly<Pick<Timer, 'site' | 'delay' | 'startedAt' | 'period'>> {
  readonly hasFired: boolean;
}

/** Knows which timers on a fake clock are not the application's, and can take them off it and put them back. */
export class TrackedClock {
  /** The handle of the latest timeout that the application started, on any fake clock. */
  static lastApplicationTimer: unknown;
  readonly fake: FakeClock;
  /** Set while `advance()` is running. */
  skipper: Skipper | undefined;
  readonly #setTimeout: FakeClock['setTimeout'];
  readonly #clearTimeout: FakeClock['clearTimeout'];
  /** Each pending timer's handle on the fake clock, or undefined while it is suspended. */
  readonly #pending = new Map<Timer, unknown>();
  readonly #byHandle = new Map<unknown, Timer>();
  #ended = { at: NaN, timers: [] as Ending[] };

  constructor(fake: FakeClock) {
    this.fake = fake;
    const { setTimeout, clearTimeout, setSystemTime } = fake;
    this.#setTimeout = setTimeout.bind(fake);
    this.#clearTimeout = clearTimeout.bind(fake);
    // The global functions look these up on every call.
    fake.setTimeout = (callback, ms, ...args) => this.#startForCaller(callback, ms, args);
    fake.clearTimeout = (handle) => {
      const timer = this.#byHandle.get(handle);
      if (timer) this.clear(timer);
      else this.#clearTimeout(handle);
    };
    // The clock keeps a flag on each method, without which it would delete the global instead of restoring it.
    Object.assign(fake.setTimeout, setTimeout);
    Object.assign(fake.clearTimeout, clearTimeout);
    fake.setSystemTime = (time) => {
      const before = fake.now;
      this.skipper?.wake();
      setSystemTime.call(fake, time);
      // The clock moves its timers along with the date.
      for (const timer of this.timers) timer.startedAt += fake.now - before;
      this.skipper?.interrupt();
    };
  }

  get timers(): Timer[] {
    return [...this.#pending.keys()];
  }

  /** Starts a new timer, and links it to the one that it follows. Returns its handle. */
  start(timer: Timer): unknown {
    const ended = this.#ended.at === this.fake.now ? this.#ended.timers : [];
    const index = ended.findIndex(({ site, delay }) => site === timer.site && delay === timer.delay);
    timer.previous = index < 0 ? undefined : ended.splice(index, 1)[0];
    const period = this.skipper?.isPolling ? timer.previous?.period : undefined;
    if (!period && timer.kind === 'loop') this.skipper?.wake();
    this.arm(timer, this.fake.now);
    const handle = this.#pending.get(timer);
    if (period) this.skipper?.skip(timer, period);
    return handle;
  }

  /** Puts a timer on the clock as if it had been started at `startedAt`. */
  arm(timer: Timer, startedAt: number): void {
    timer.startedAt = startedAt;
    const fire = (): void => {
      if (timer.standIn?.()) return;
      this.#forget(timer, true);
      timer.callback();
    };
    this.#pending.set(timer, this.#setTimeoutFrom(startedAt, timer.delay, fire));
    if (timer.handle !== undefined) this.#byHandle.set(timer.handle, timer);
  }

  /** Takes a timer off the clock until it is armed again. */
  suspend(timer: Timer): void {
    this.#clearTimeout(this.#pending.get(timer));
    this.#pending.set(timer, undefined);
  }

  clear(timer: Timer): void {
    if (!this.#pending.has(timer)) return;
    if (timer.period && (timer.standIn || !this.skipper?.isPolling)) this.skipper?.wake();
    this.#clearTimeout(this.#pending.get(timer));
    this.#forget(timer, false);
  }

  /** Runs an untracked callback at `time`, which may be the present instant. Returns a function that cancels it. */
  runAt(time: number, callback: () => void): () => void {
    const handle = this.#setTimeoutFrom(time - 1, 1, callback);
    return () => this.#clearTimeout(handle);
  }

  /** When the next timer fires, apart from those that have a stand-in. */
  findNextFiring(): number {
    const ignored: number[] = [];
    for (const [{ standIn }, handle] of this.#pending) if (standIn) ignored.push(Number(handle));
    let next = Infinity;
    for (const { id, callAt } of listTimers(this.fake)) if (callAt < next && !ignored.includes(id)) next = callAt;
    return next;
  }

  #startForCaller(callback: unknown, ms: unknown, args: unknown[]): unknown {
    const origin = findTimerOrigin();
    if (!origin || typeof callback !== 'function') {
      TrackedClock.lastApplicationTimer = this.#setTimeout(callback, ms, ...args);
      return TrackedClock.lastApplicationTimer;
    }
    const delay = Math.trunc(Number(ms)) || 0;
    const timer: Timer = { ...origin, delay, startedAt: this.fake.now, callback: () => callback(...args) };
    timer.handle = this.start(timer);
    this.#byHandle.set(timer.handle, timer);
    return timer.handle;
  }

  /** Moves the clock while it starts the timer, because a running clock rounds a delay of 0 up to 1 ms. */
  #setTimeoutFrom(startedAt: number, ms: number, callback: () => void): unknown {
    const { now } = this.fake;
    this.fake.now = startedAt;
    const handle = this.#setTimeout(callback, ms);
    this.fake.now = now;
    return handle;
  }

  #forget(timer: Timer, hasFired: boolean): void {
    const { now } = this.fake;
    this.#pending.delete(timer);
    this.#byHandle.delete(timer.handle);
    if (this.#ended.at !== now) this.#ended = { at: now, timers: [] };
    const { site, delay, startedAt, period, previous } = timer;
    // A timer that took no time, such as the timeout of a command between two polls, is not a cycle of its own.
    const ending = startedAt < now ? { site, delay, startedAt, period, hasFired } : previous;
    if (ending) this.#ended.timers.push(ending);
  }
}
