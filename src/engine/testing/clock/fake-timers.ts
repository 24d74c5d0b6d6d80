interface FakeTimer {
  readonly id: number;
  readonly callAt: number;
}

/** The parts of a clock from @sinonjs/fake-timers that this package uses. Vitest, Jest and Sinon all have one. */
export interface FakeClock {
  /** Unix time in ms. */
  now: number;
  /** The pending timers by id. Older versions use a plain object. */
  readonly timers?: ReadonlyMap<number, FakeTimer> | Readonly<Record<number, FakeTimer>>;
  setTimeout(callback: unknown, ms?: unknown, ...args: unknown[]): unknown;
  clearTimeout(handle: unknown): void;
  setSystemTime(time?: unknown): void;
  /** Whether the clock is being advanced. */
  readonly duringTick?: boolean;
  tickAsync(ms: number): Promise<unknown>;
  /** The real function, if the clock replaced it. */
  readonly _setImmediate?: typeof setImmediate;
}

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
      "In Jest, call jest.useFakeTimers({ doNotFake: ['nextTick'] }). In Vitest, leave 'nextTick' out of toFake. " +
      "In Sinon, call sinon.useFakeTimers({ toFake: ['Date', 'setTimeout', 'clearTimeout', 'setInterval', 'clearInterval'] }).",
  );
}

/** Calls `callback` once every pending promise callback has run, without a turn of the event loop. */
export function afterMicrotasks(callback: () => void): void {
  void Promise.resolve().then(() => process.nextTick(callback));
}
