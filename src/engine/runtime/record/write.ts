/** A command that changed a key. */
export interface Write {
  /** In virtual ms since the start of the run. */
  readonly at: number;
  readonly process: string;
  /** Byte strings. */
  readonly words: readonly string[];
  /** Missing for database 0. */
  readonly database?: number;
  readonly renewal?: Renewal;
}

/** How often a worker would have set its `stalled-check` key again, if idle time had not been skipped. */
export interface Renewal {
  /** In ms. */
  readonly period: number;
  readonly count: number;
}

/** One string per write takes far less memory than an object, and is quicker to post between threads. */
export function encodeWrite({ at, process, words, database = 0, renewal }: Write): string {
  if (renewal) return JSON.stringify([at, process, words, database, renewal]);
  return JSON.stringify(database ? [at, process, words, database] : [at, process, words]);
}

export function decodeWrite(encoded: string): Write {
  const [at, process, words, database, renewal] = JSON.parse(encoded) as [number, string, string[], number?, Renewal?];
  const write = database ? { at, process, words, database } : { at, process, words };
  return renewal ? { ...write, renewal } : write;
}

/** Splits `bull:mail:wait` into `bull:mail` and `wait`. */
export function splitKey(key: string): [base: string, suffix: string] {
  const colon = key.lastIndexOf(':');
  return [key.slice(0, Math.max(colon, 0)), key.slice(colon + 1)];
}

/** Looks up a field in `field value field value …`, starting at index `from`. */
export function fieldOf(words: readonly string[], from: number, field: string): string | undefined {
  for (let i = from; i < words.length; i += 2) if (words[i] === field) return words[i + 1];
  return undefined;
}
