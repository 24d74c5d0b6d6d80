import type { FakeClock } from './fake-timers.ts';
import { findTimerOrigin, type TimerKind } from './timer-origin.ts';

/** A pending timer of BullMQ, ioredis or the server. Times are in ms. */
export interface Timer {
  readonly kind: TimerKind;
  /** The same for each timer that one loop starts. */
  readonly site: string;
  readonly delay: number;
  readonly callback: () => void;
  /** Set for the timeout of a poll. Puts the polling client behind the other blocked clients. */
  readonly requeue?: (() => void) | undefined;
  /** What `setTimeout` returned to the library. */
  handle?: unknown;
  /** Runs instead of the callback, and must arm the timer again. */
  standIn?: (() => void) | undefined;
  startedAt: number;
  /** The timer from the same site that ended as this one started, and whether it fired or was cleared. */
  previous?: { readonly startedAt: number; readonly hasFired: boolean } | undefined;
}

/** Knows which timers on a fake clock are not the application's, and can take them off it and put them back. */
export class TrackedClock {
  readonly fake: FakeClock;
  /** Called before a polling loop starts a timer, and before a suspended timer is cleared. */
  onDisturbance: (() => void) | undefined;
  readonly #setTimeout: FakeClock['setTimeout'];
  readonly #clearTimeout: FakeClock['clearTimeout'];
  /** Each pending timer's handle on the fake clock, or undefined while it is suspended. */
  readonly #pending = new Map<Timer, unknown>();
  readonly #byHandle = new Map<unknown, Timer>();
  #ended = { at: NaN, timers: [] as (Timer & { readonly hasFired: boolean })[] };

  constructor(fake: FakeClock) {
    this.fake = fake;
    this.#setTimeout = fake.setTimeout.bind(fake);
    this.#clearTimeout = fake.clearTimeout.bind(fake);
    // The global functions look these up on every call.
    fake.setTimeout = (callback, ms, ...args) => this.#startForCaller(callback, ms, args);
    fake.clearTimeout = (handle) => {
      const timer = this.#byHandle.get(handle);
      if (timer) this.clear(timer);
      else this.#clearTimeout(handle);
    };
  }

  get timers(): Timer[] {
    return [...this.#pending.keys()];
  }

  /** Starts a new timer, and links it to the one that it follows. */
  start(timer: Timer): void {
    if (timer.kind === 'loop') this.onDisturbance?.();
    const ended = this.#ended.at === this.fake.now ? this.#ended.timers : [];
    const index = ended.findIndex(({ site, delay }) => site === timer.site && delay === timer.delay);
    const [previous] = index < 0 ? [] : ended.splice(index, 1);
    timer.previous = previous && { startedAt: previous.startedAt, hasFired: previous.hasFired };
    this.arm(timer, this.fake.now);
  }

  /** Puts a timer on the clock as if it had been started at `startedAt`. */
  arm(timer: Timer, startedAt: number): void {
    timer.startedAt = startedAt;
    const fire = (): void => {
      if (timer.standIn) return timer.standIn();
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
    if (timer.standIn || this.#pending.get(timer) === undefined) this.onDisturbance?.();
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
    const { timers = {} } = this.fake;
    const ignored = new Set([...this.#pending].flatMap(([{ standIn }, handle]) => (standIn ? [Number(handle)] : [])));
    let next = Infinity;
    for (const { id, callAt } of Symbol.iterator in timers ? timers.values() : Object.values(timers))
      if (callAt < next && !ignored.has(id)) next = callAt;
    return next;
  }

  #startForCaller(callback: unknown, ms: unknown, args: unknown[]): unknown {
    const origin = findTimerOrigin();
    if (!origin || typeof callback !== 'function') return this.#setTimeout(callback, ms, ...args);
    const delay = Math.trunc(Number(ms)) || 0;
    const timer: Timer = { ...origin, delay, startedAt: this.fake.now, callback: () => callback(...args) };
    this.start(timer);
    timer.handle = this.#pending.get(timer);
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
    if (timer.startedAt < now) this.#ended.timers.push({ ...timer, hasFired });
  }
}
