import { Redis, type Keyspace } from '#engine/redis/index.ts';
import { decodeWrite } from './write.ts';

/** Rebuilds the keys of database 0 at any moment of a run by replaying its writes. */
export class KeyReplay {
  readonly #writes: readonly string[];
  readonly #startTime: number;
  readonly #redis = new Redis({ now: () => this.#startTime + this.#at });
  #at = 0;
  #next = 0;

  /** @param startTime in Unix ms */
  constructor(writes: readonly string[], startTime: number) {
    this.#writes = writes;
    this.#startTime = startTime;
  }

  /**
   * Moves towards `at`, in ms since the start, including the writes made at that moment.
   * @returns the keys, valid until the next call; undefined if `maxWrites` was not enough, so call it again
   */
  seek(at: number, maxWrites = Infinity): Keyspace | undefined {
    if (at < this.#at) {
      this.#redis.db.clear();
      this.#at = this.#next = 0;
    }
    for (let left = maxWrites; this.#next < this.#writes.length; left -= 1) {
      const write = decodeWrite(this.#writes[this.#next]!);
      if (write.at > at) break;
      if (left === 0) return undefined;
      this.#at = write.at;
      if (!write.database) this.#redis.run(write.words);
      this.#next += 1;
    }
    this.#at = at;
    return this.#redis.db;
  }
}
