/** Vitest and Jest both use @sinonjs/fake-timers, which attaches its clock to each function that it replaces. */
const isFake = (timer: object): boolean => 'clock' in timer;

/** Jest's legacy timers are mock functions instead. */
const isLegacyFake = (timer: object): boolean => '_isMockFunction' in timer && 'getMockImplementation' in timer;

export const hasFakeTimers = (): boolean => isFake(setTimeout);

/** @throws {Error} naming the runner's setting, if ioredis would wait for a tick that never comes */
export function assertRealNextTick(): void {
  if (!isFake(process.nextTick) && !isLegacyFake(process.nextTick)) return;
  throw new Error(
    'process.nextTick is faked, so ioredis would never finish connecting. ' +
      "In Jest, call jest.useFakeTimers({ doNotFake: ['nextTick'] }). In Vitest, leave 'nextTick' out of toFake.",
  );
}
