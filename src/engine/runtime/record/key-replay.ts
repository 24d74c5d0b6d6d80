import { Redis, type Keyspace } from '#engine/redis/index.ts';
import { decodeWrite, type Write } from './write.ts';

/** Rebuilds the keys of database 0 at any moment of a run by replaying its writes. */
export class KeyReplay {
  readonly #writes: readonly string[];
  readonly #startTime: number;
  readonly #redis = new Redis({ now: () => this.#startTime + this.#at });
  /** The writes whose renewals have not all been replayed. */
  readonly #renewing = new Set<Write>();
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
      this.#renewing.clear();
      this.#at = this.#next = 0;
    }
    for (let left = maxWrites; this.#next < this.#writes.length; left -= 1) {
      const write = decodeWrite(this.#writes[this.#next]!);
      if (write.at > at) break;
      if (left === 0) return undefined;
      this.#at = write.at;
      if (!write.database) this.#redis.run(write.words);
      if (!write.database && write.renewal) this.#renewing.add(write);
      this.#next += 1;
    }
    for (const write of this.#renewing) this.#renew(write, at);
    this.#at = at;
    return this.#redis.db;
  }

  /** Replays the last skipped `SET` of a `stalled-check` key up to `at`. Its value is the time of the check. */
  #renew(write: Write, at: number): void {
    const { period, count } = write.renewal!;
    const periods = Math.floor((at - write.at) / period);
    if (periods > count) {
      this.#renewing.delete(write);
      return;
    }
    this.#at = write.at + periods * period;
    this.#redis.run(write.words.with(2, String(Number(write.words[2]) + periods * period)));
  }
}
