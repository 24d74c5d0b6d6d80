import type { Effect, Redis } from '#engine/redis/index.ts';

/** One run of a worker's script that looks for stalled jobs. Times are in ms. */
export interface StalledCheck {
  readonly database: number;
  readonly key: string;
  readonly at: number;
  readonly interval: number;
}

/** A check that repeats, up to and including the time `until`. */
export interface Repetition extends StalledCheck {
  readonly until: number;
}

export const STALLED_CHECK = ':stalled-check';

const idOf = ({ database, key }: Pick<StalledCheck, 'database' | 'key'>): string => `${database} ${key}`;

/** Returns the check that a command ran, if it is BullMQ's script for stalled jobs. */
export function readStalledCheck({ words, database }: Effect): StalledCheck | undefined {
  const key = /^eval/i.test(words[0] ?? '') ? words.find((word) => word.endsWith(STALLED_CHECK)) : undefined;
  if (key === undefined || !words.includes(key.replace(/-check$/, ''))) return undefined;
  return { database, key, at: Date.now(), interval: Number(words.at(-1)) };
}

/** A check runs in full only if its queue's `stalled-check` key has expired, so skipped checks still move that key. */
export class StalledChecks {
  readonly #redis: Redis;
  #recent: StalledCheck[] = [];
  /** When each key expires, for the queues that have been checked in full since {@link forget}. */
  readonly #expiries = new Map<string, number>();

  constructor(redis: Redis) {
    this.#redis = redis;
  }

  record(check: StalledCheck): void {
    this.#recent = [...this.findCurrent(check.at), check];
    const expiry = this.#readExpiry(check);
    if (expiry === check.at + check.interval) this.#expiries.set(idOf(check), expiry);
  }

  /** Call when a queue changes, because earlier checks then say nothing about later ones. */
  forget(): void {
    this.#expiries.clear();
  }

  /** The checks whose next run is still to come. Any from the future were made before the date was set back. */
  findCurrent(now: number): StalledCheck[] {
    return this.#recent.filter(({ at, interval }) => at <= now && at + interval >= now);
  }

  /** When a queue can first be checked in full since {@link forget}. That check may change something, so it must run. */
  findFirstFull(now: number): number {
    const waiting = this.findCurrent(now).filter((check) => !this.#expiries.has(idOf(check)));
    return Math.min(...waiting.map((check) => this.#readExpiry(check)));
  }

  /** Leaves each key as these repeated checks would have. */
  replay(repetitions: readonly Repetition[]): void {
    for (const [id, firstExpiry] of this.#expiries) {
      // Of two checks at the same instant, the one with the longer interval has the older timer.
      const rivals = repetitions.filter((each) => idOf(each) === id).toSorted((a, b) => b.interval - a.interval);
      if (!rivals[0]) continue;
      const { database, key } = rivals[0];
      const expiry = findLastExpiry(rivals, firstExpiry);
      const db = this.#redis.databases.get(database);
      db.set(key, String(expiry));
      db.setExpireAt(key, BigInt(expiry));
    }
  }

  /** In Unix ms, or 0 if the check's key has gone. */
  #readExpiry({ database, key }: StalledCheck): number {
    return Number(this.#redis.databases.get(database).expireAt(key) ?? 0);
  }
}

function findLastExpiry(rivals: readonly Repetition[], firstExpiry: number): number {
  for (let expiry = firstExpiry; ;) {
    let next: { at: number; interval: number } | undefined;
    for (const { at: first, interval, until } of rivals) {
      const at = first + (Math.floor((expiry - first) / interval) + 1) * interval;
      if (at <= until && (!next || at < next.at)) next = { at, interval };
    }
    if (!next) return expiry;
    expiry = next.at + next.interval;
  }
}
