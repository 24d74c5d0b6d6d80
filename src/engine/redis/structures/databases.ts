import { Keyspace } from './keyspace.ts';

/** A server's numbered keyspaces, one of which is selected. Each is created when it is first used. */
export class Databases {
  readonly count: number;
  /** The index of the database that commands run in. */
  selected = 0;
  readonly #keyspaces: (Keyspace | undefined)[] = [];
  readonly #now: () => number;

  /** @param now returns Unix time in ms */
  constructor(count: number, now: () => number) {
    this.count = count;
    this.#now = now;
  }

  get(index: number = this.selected): Keyspace {
    return (this.#keyspaces[index] ??= new Keyspace(this.#now));
  }

  /** The databases that have been used, in order. Some may be empty. */
  entries(): [index: number, db: Keyspace][] {
    return this.#keyspaces.flatMap((db, index): [number, Keyspace][] => (db ? [[index, db]] : []));
  }

  /** Runs an action in one database, then restores the selection. */
  runIn<T>(index: number, action: () => T): T {
    const { selected } = this;
    this.selected = index;
    try {
      return action();
    } finally {
      this.selected = selected;
    }
  }
}
