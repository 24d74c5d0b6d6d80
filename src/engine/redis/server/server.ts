import type { Redis } from '../redis.ts';
import { BlockedClients } from './blocked-clients.ts';
import { publish } from './channel-commands.ts';
import { connectionCommands } from './command-table.ts';
import { Connection, type Client } from './connection.ts';
import type { ConnectionCommandTable, ConnectionContext, Host, ServerContext } from './context.ts';
import { RESP2, type Protocol } from './protocol.ts';

/** Optional features, added to the built-in commands and RESP2. */
export interface ServerOptions {
  readonly commands?: ConnectionCommandTable;
  readonly protocols?: readonly Protocol[];
}

/** State shared by all clients of one simulator. The caller provides the transport: see {@link Client}. */
export class Server implements ServerContext {
  readonly redis: Redis;
  readonly host: Host;
  readonly blocked: BlockedClients;
  readonly commands: ConnectionCommandTable;
  readonly protocols: readonly Protocol[];
  readonly connections = new Map<number, ConnectionContext>();
  #lastId = 0;
  /** The simulator's write count when ready keys were last checked. */
  #seenWrites: number;
  /** Unblocked clients, which may have buffered requests. */
  readonly #resuming = new Set<ConnectionContext>();

  constructor(redis: Redis, host: Host, { commands = {}, protocols = [] }: ServerOptions = {}) {
    this.redis = redis;
    this.host = host;
    this.commands = { ...connectionCommands, ...commands };
    this.protocols = [RESP2, ...protocols];
    const blocked = new BlockedClients(redis);
    this.blocked = blocked;
    const { connections } = this;
    redis.clients = {
      get connected() {
        return connections.size;
      },
      get blocked() {
        return blocked.size;
      },
      publish: (channel, message) => publish(connections.values(), channel, message),
    };
    this.#seenWrites = redis.writes;
  }

  /** Accepts a new client. */
  connect(client: Client): Connection {
    this.#lastId += 1;
    const connection = new Connection(this, client, this.#lastId);
    this.connections.set(connection.id, connection);
    return connection;
  }

  noteWrites(): void {
    if (this.redis.writes === this.#seenWrites) return;
    this.blocked.noteReadyKeys();
    this.#seenWrites = this.redis.writes;
  }

  resumeLater(connection: ConnectionContext): void {
    this.#resuming.add(connection);
  }

  resumeServed(): void {
    for (const connection of this.#resuming) {
      this.#resuming.delete(connection);
      connection.resume();
    }
  }

  schedule(ms: number, run: () => void): () => void {
    return this.host.schedule(ms, () => {
      run();
      this.resumeServed();
    });
  }
}
