import {
  Connection,
  WatchedKeys,
  type BlockedClients,
  type Client,
  type ConnectionContext,
  type Redis,
  type Server,
  type ServerContext,
} from '#engine/redis/index.ts';

/** The server as one connection sees it. Keys and blocked clients are those of its database, and the rest is shared. */
export class Session implements ServerContext {
  readonly host: ServerContext['host'];
  readonly commands: ServerContext['commands'];
  readonly protocols: ServerContext['protocols'];
  readonly connections: ServerContext['connections'];
  index = 0;
  readonly #shared: Server;
  readonly #open: (index: number) => Server;
  #database: Server;

  /** @param open returns the server of a database. That of database 0 also holds what is shared. */
  constructor(open: (index: number) => Server) {
    this.#open = open;
    this.#shared = this.#database = open(0);
    this.host = this.#shared.host;
    this.commands = this.#shared.commands;
    this.protocols = this.#shared.protocols;
    this.connections = this.#shared.connections;
  }

  get redis(): Redis {
    return this.#database.redis;
  }

  get blocked(): BlockedClients {
    return this.#database.blocked;
  }

  select(index: number): void {
    // A transaction may have made a key ready in the database that it is leaving.
    const { blocked } = this;
    if (blocked.size > 0) this.schedule(0, () => blocked.serve());
    this.index = index;
    this.#database = this.#open(index);
  }

  noteWrites(): void {
    this.#database.noteWrites();
  }

  resumeLater(connection: ConnectionContext): void {
    this.#shared.resumeLater(connection);
  }

  resumeServed(): void {
    this.#shared.resumeServed();
  }

  schedule(ms: number, callback: () => void): () => void {
    return this.#shared.schedule(ms, callback);
  }
}

/** Watches each key in the database that was selected when it was added. */
class SessionWatch extends WatchedKeys {
  readonly #session: Session;
  readonly #databases = new Map<number, WatchedKeys>();

  constructor(session: Session) {
    super(session.redis.db);
    this.#session = session;
  }

  override add(keys: readonly string[]): void {
    const { index, redis } = this.#session;
    const watched = this.#databases.get(index) ?? new WatchedKeys(redis.db);
    this.#databases.set(index, watched);
    watched.add(keys);
  }

  override get changed(): boolean {
    return [...this.#databases.values()].some(({ changed }) => changed);
  }

  override clear(): void {
    this.#databases.clear();
  }
}

/** A connection that can change its database. */
export class SessionConnection extends Connection {
  override readonly watched: WatchedKeys;
  readonly #session: Session;

  constructor(session: Session, client: Client, id: number) {
    super(session, client, id);
    this.#session = session;
    this.watched = new SessionWatch(session);
  }

  override describe(): string {
    return super.describe().replace(' db=0 ', ` db=${this.#session.index} `);
  }
}
