interface FakeTimer {
  readonly id: number;
  readonly callAt: number;
  readonly type: string;
  readonly delay?: number;
  readonly func: (...args: unknown[]) => void;
  readonly args?: unknown[];
}

/** The parts of a clock from @sinonjs/fake-timers that this package uses. Vitest, Jest and Sinon all have one. */
export interface FakeClock {
  /** Unix time in ms. */
  now: number;
  /** The pending timers by id. Older versions use a plain object. */
  readonly timers?: ReadonlyMap<number, FakeTimer> | Readonly<Record<number, FakeTimer>>;
  setTimeout(callback: unknown, ms?: unknown, ...args: unknown[]): unknown;
  clearTimeout(handle: unknown): void;
  clearImmediate(handle: unknown): void;
  setSystemTime(time?: unknown): void;
  /** Whether the clock is being advanced. */
  duringTick?: boolean;
  tick(ms: number): void;
  /** Moves to the next timer, and fires it. */
  next(): void;
  /** The real functions, if the clock replaced them. */
  readonly _setTimeout?: typeof setTimeout;
  readonly _setImmediate?: typeof setImmediate;
}

export const listTimers = ({ timers = {} }: FakeClock): Iterable<FakeTimer> =>
  Symbol.iterator in timers ? timers.values() : Object.values(timers);

/** The library attaches its clock to each function that it replaces. */
const clockOf = (timer: object): FakeClock | undefined => (timer as { clock?: FakeClock }).clock;

/** Jest's legacy timers are mock functions instead. */
const isLegacyFake = (timer: object): boolean => '_isMockFunction' in timer && 'getMockImplementation' in timer;

/** Returns the installed clock. It looks at two functions, because a spy on one of them can hide it. */
export const findFakeClock = (): FakeClock | undefined => clockOf(setTimeout) ?? clockOf(clearTimeout);

export const hasFakeTimers = (): boolean => findFakeClock() !== undefined;

/** Calls `listener` while a test is installing or removing fake timers, so some may not have been replaced yet. */
export function watchFakeTimers(listener: () => void): void {
  // Runners have no event for this, but they assign to the global.
  let current = globalThis.clearTimeout;
  Object.defineProperty(globalThis, 'clearTimeout', {
    configurable: true,
    enumerable: true,
    get: () => current,
    set(replacement: typeof clearTimeout) {
      current = replacement;
      listener();
    },
  });
}

/** @throws {Error} naming the runner's setting, if ioredis would wait for a tick that never comes */
export function assertRealNextTick(): void {
  if (!clockOf(process.nextTick) && !isLegacyFake(process.nextTick)) return;
  throw new Error(
    'process.nextTick is faked, so ioredis would never finish connecting. ' +
      "In Jest, call jest.useFakeTimers({ doNotFake: ['nextTick'] }), and add 'setImmediate', 'clearImmediate' and " +
      "'queueMicrotask' to that list if you test web requests. In Vitest, leave 'nextTick' out of toFake. " +
      "In Sinon, call sinon.useFakeTimers({ toFake: ['Date', 'setTimeout', 'clearTimeout', 'setInterval', 'clearInterval'] }).",
  );
}

/** Calls `callback` once every pending promise callback has run, without a turn of the event loop. */
export function afterMicrotasks(callback: () => void): void {
  void Promise.resolve().then(() => process.nextTick(callback));
}
