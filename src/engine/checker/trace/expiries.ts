import { toText, type Effect } from '#engine/redis/index.ts';
import { HOUR } from '#lib/time.ts';
import { START_TIME, type Trial } from '../trial.ts';

/** Locks and leases are meant to expire during shorter waits than this, in ms. */
const LONG_WAIT = HOUR;

/** Finds the keys that expired during a long wait, and that the reader's code then tried to use. */
export class Expiries {
  /** Those keys, with the TTL that each had left when the wait began, in ms. */
  readonly missed = new Map<string, number>();
  /** When the latest long wait began, in ms since the start of the trial. */
  idleSince = 0;
  readonly #expired = new Map<string, number>();
  #previous = { at: 0, ttls: new Map<string, number>() };

  /** Updates the keys after a command has run. */
  observe({ redis: { db }, now }: Trial, effects: readonly Effect[]): void {
    const wait = now - this.#previous.at;
    if (wait >= LONG_WAIT) {
      this.idleSince = this.#previous.at;
      for (const [key, ttl] of this.#previous.ttls) if (ttl < wait) this.#expired.set(key, ttl);
    }
    for (const [key, ttl] of this.#expired)
      if (effects.some(({ words }) => words.includes(key))) this.missed.set(toText(key), ttl);
    const ttlOf = (key: string): number => Number(db.expireAt(key) ?? Infinity) - START_TIME - now;
    this.#previous = { at: now, ttls: new Map([...db.keys()].map((key) => [key, ttlOf(key)])) };
  }
}
