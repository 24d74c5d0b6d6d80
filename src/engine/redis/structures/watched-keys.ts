import type { Keyspace } from './keyspace.ts';

/** Reports whether any of a set of keys has been written since it was added, as `WATCH` needs. */
export class WatchedKeys {
  readonly #db: Keyspace;
  readonly #versions = new Map<Keyspace, Map<string, number>>();

  /** @param db the database that `add` defaults to */
  constructor(db: Keyspace) {
    this.#db = db;
  }

  /** Adds keys, which need not exist. Adding a key again does not forget earlier writes. */
  add(keys: readonly string[], db: Keyspace = this.#db): void {
    const versions = this.#versions.get(db) ?? new Map<string, number>();
    this.#versions.set(db, versions);
    for (const key of keys) if (!versions.has(key)) versions.set(key, db.version(key));
  }

  /** Whether a key has expired or been written, even with the value that it already had. */
  get changed(): boolean {
    return [...this.#versions].some(([db, keys]) => [...keys].some(([key, version]) => db.version(key) !== version));
  }

  clear(): void {
    this.#versions.clear();
  }
}
