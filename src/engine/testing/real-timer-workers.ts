import type { Connection, Effect, Redis } from '#engine/redis/index.ts';
import { readStalledCheck } from './advance/stalled-checks.ts';
import { followClock } from './clock/current-clock.ts';

/**
 * A worker that was started under real timers renews locks and looks for stalled jobs in real time, and nothing can
 * move those timers to a fake clock. This fails the test at the moment when that starts to change its result.
 */
export class RealTimerWorkers {
  readonly #redis: Redis;
  /** The key prefix of each such worker's queue, by connection. */
  readonly #queues = new Map<Connection, Set<string>>();
  /** Cancels the timer for each lock that is being watched. */
  readonly #watches = new Map<string, () => void>();

  constructor(redis: Redis) {
    this.#redis = redis;
  }

  record(effect: Effect, connection: Connection): void {
    const clock = followClock();
    const queue = readStalledCheck(effect)?.key.replace(/stalled-check$/, '');
    if (queue && clock) this.#queues.get(connection)?.delete(queue);
    else if (queue) this.#queues.set(connection, (this.#queues.get(connection) ?? new Set<string>()).add(queue));

    const [command = '', key = '', , , ttl] = effect.words;
    if (!clock || !effect.isNested || !key.endsWith(':lock') || (command !== 'SET' && command !== 'DEL')) return;
    this.#watches.get(key)?.();
    this.#watches.delete(key);
    if (command === 'DEL' || !this.#isOnRealTimers(key)) return;
    const check = (): void => {
      if (this.#isOnRealTimers(key) && !this.#redis.databases.get(effect.database).get(key)) throw createError(key);
    };
    this.#watches.set(key, clock.runAt(clock.fake.now + Number(ttl) + 1, check));
  }

  forget(connection: Connection): void {
    this.#queues.delete(connection);
    if (this.#queues.size > 0) return;
    for (const cancel of this.#watches.values()) cancel();
    this.#watches.clear();
  }

  #isOnRealTimers(key: string): boolean {
    return [...this.#queues.values()].some((queues) => [...queues].some((prefix) => key.startsWith(prefix)));
  }
}

function createError(lock: string): Error {
  return new Error(
    `The lock ${lock} expired, but a worker of that queue was started under real timers, so it cannot renew locks or ` +
      'recover jobs on the fake clock. Turn fake timers on before you create the worker.',
  );
}
