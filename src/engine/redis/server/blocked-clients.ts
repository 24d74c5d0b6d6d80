import type { Wait } from '../commands/command.ts';
import type { Redis } from '../redis.ts';
import type { Reply } from '../protocol/reply.ts';

/** A blocked client: its condition, the command to retry and the callback for the reply. */
export interface Waiter {
  readonly wait: Wait;
  readonly database: number;
  readonly words: readonly string[];
  readonly serve: (reply: Reply) => void;
  readonly cancelTimer: () => void;
}

/**
 * Clients blocked on keys. They are served after the command or transaction that made a key ready: keys in the order
 * they became ready, and each key's clients in arrival order. Like Redis 7.2 (`handleClientsBlockedOnKeys` in
 * `blocked.c`), serving a client re-runs its command, which checks all of its keys.
 */
export class BlockedClients {
  readonly #redis: Redis;
  /** In order of arrival. */
  readonly #waiters = new Set<Waiter>();
  /** In the order they became ready. */
  readonly #readyKeys = new Map<string, readonly [database: number, key: string]>();

  constructor(redis: Redis) {
    this.#redis = redis;
  }

  get size(): number {
    return this.#waiters.size;
  }

  add(waiter: Waiter): void {
    this.#waiters.add(waiter);
  }

  remove(waiter: Waiter): void {
    this.#waiters.delete(waiter);
  }

  /** Records the awaited keys that are ready. Call it after a write. */
  noteReadyKeys(): void {
    for (const waiter of this.#waiters) {
      const { wait, database } = waiter;
      for (const key of wait.keys)
        if (this.#isReady(waiter, key)) this.#readyKeys.set(`${database}:${key}`, [database, key]);
    }
  }

  /** Serves clients until no key is ready, because one client's command (BLMOVE, say) can unblock another. */
  serve(): void {
    while (this.#readyKeys.size > 0) {
      const keys = [...this.#readyKeys.values()];
      this.#readyKeys.clear();
      for (const [database, key] of keys) this.#serveFrom(database, key);
    }
  }

  #serveFrom(database: number, key: string): void {
    for (const waiter of this.#waiters) {
      if (waiter.database !== database || !waiter.wait.keys.includes(key) || !this.#isReady(waiter, key)) continue;
      const reply = this.#redis.databases.runIn(database, () => this.#redis.run(waiter.words));
      if (reply === null) continue;
      this.remove(waiter);
      waiter.serve(reply);
      this.noteReadyKeys();
    }
  }

  #isReady({ wait, database }: Waiter, key: string): boolean {
    const value = this.#redis.databases.get(database).get(key);
    return value !== undefined && wait.isReady(value);
  }
}
