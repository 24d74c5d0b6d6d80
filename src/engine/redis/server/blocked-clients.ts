import type { Wait } from '../commands/command.ts';
import type { Redis } from '../redis.ts';
import type { Reply } from '../protocol/reply.ts';

/** A blocked client: its condition, the command to retry and the callback for the reply. */
export interface Waiter {
  readonly wait: Wait;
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
  readonly #readyKeys = new Set<string>();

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
    for (const { wait } of this.#waiters) {
      for (const key of wait.keys) if (this.#isReady(wait, key)) this.#readyKeys.add(key);
    }
  }

  /** Serves clients until no key is ready, because one client's command (BLMOVE, say) can unblock another. */
  serve(): void {
    while (this.#readyKeys.size > 0) {
      const keys = [...this.#readyKeys];
      this.#readyKeys.clear();
      for (const key of keys) this.#serveFrom(key);
    }
  }

  #serveFrom(key: string): void {
    for (const waiter of this.#waiters) {
      if (!waiter.wait.keys.includes(key) || !this.#isReady(waiter.wait, key)) continue;
      const reply = this.#redis.run(waiter.words);
      if (reply === null) continue;
      this.remove(waiter);
      waiter.serve(reply);
      this.noteReadyKeys();
    }
  }

  #isReady(wait: Wait, key: string): boolean {
    const value = this.#redis.db.get(key);
    return value !== undefined && wait.isReady(value);
  }
}
