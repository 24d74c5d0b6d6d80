/** Options for ioredis, and so for the `connection` of BullMQ. Spread them to add your own. */
export interface ConnectionOptions {
  /** Never resolves, so code that copies only the address cannot reach a real Redis by mistake. */
  readonly host: string;
  readonly port: number;
  readonly disableClientInfo: boolean;
  /** The transport. Its type in ioredis has private members, which a package without dependencies cannot match. */
  readonly Connector: new (options: unknown) => any;
}

export interface RedisOptions {
  /**
   * How often a read of unchanged data, or a job in a chain, may repeat at one fake instant before it is reported as an
   * endless loop. A chain of jobs with different names or data may be ten times as long. Defaults to 12,000.
   */
  readonly loopLimit?: number;
}

export interface AdvanceOptions {
  /**
   * How long one real operation can hold the clock, in real ms. After that, a warning names the job and the operation,
   * and the clock moves on. Defaults to 2,000.
   */
  readonly ioTimeout?: number;
}

export interface TestRedis {
  readonly connection: ConnectionOptions;
  /**
   * Connects every socket that this thread opens to `address` to this server, in memory. Call it before the application
   * connects. Any credentials are accepted, TLS is skipped, and all spellings of loopback are one address. Another host
   * name that resolves to the address is refused. It is never undone: after `stop()` or `close()`, the address refuses
   * connections until it is started or intercepted again.
   * @param address a `redis://` or `rediss://` URL, or a host and a port
   * @throws {TypeError} if the address is missing or malformed
   * @throws {Error} after `close()`
   */
  intercept(address: string | { readonly host: string; readonly port: number | string } | undefined): void;
  /**
   * Moves the runner's fake clock forward by `ms`, and runs every job and timer on the way at its own time. It is faster
   * than advancing the timers, because it skips the polls of idle workers. The clock stands still while a job waits for
   * a socket, a file, `crypto`, `zlib` or a child process. The README lists what it cannot detect.
   * @returns a promise that rejects under real timers, if an argument is invalid, or if a timer throws
   */
  advance(ms: number, options?: AdvanceOptions): Promise<void>;
  /** Drops every connection, and refuses new ones with `ECONNREFUSED`. The data stays, and keys keep expiring. */
  stop(): void;
  /**
   * Accepts connections again, immediately. Clients reconnect on their own timers.
   * @returns a promise that resolves once the URL from `listen()`, if any, works again
   * @throws {Error} after `close()`
   */
  start(): Promise<void>;
  /** Serves the same data on a loopback port, and returns its `redis://` URL. Rejects under fake timers or after `close()`. */
  listen(): Promise<string>;
  /** Releases the server's sockets and timers. Close your workers first. Safe to call twice. */
  close(): Promise<void>;
}

/**
 * Returns an empty, isolated Redis 7.2 simulator that follows the global clock, whether that is fake or real.
 * Until it is closed, `AbortSignal.timeout` and `node:timers/promises` follow that clock too.
 * @throws {TypeError} if an option is invalid
 * @throws {Error} if `process.nextTick` is faked, because ioredis could never connect
 */
export declare function createRedis(options?: RedisOptions): TestRedis;
