import { encodeCommand, RequestParser, type Client, type Connection, type Server } from '#engine/redis/index.ts';
import type { Network } from '#engine/runtime/execution.ts';

/** A command that a client has sent. */
export interface Request {
  /** In upper case. */
  readonly name: string;
  /** Byte strings. */
  readonly words: readonly string[];
  /** The line of the reader's file that sent it, or 0. */
  readonly line: number;
  readonly connection: Connection;
  /** The commands that were queued in a transaction when it was released. */
  queued?: readonly (readonly string[])[] | undefined;
  /** In RESP. Undefined while the command is held or blocked. */
  reply?: string;
}

/** Commands that no other client can observe, so their place in an order does not matter. */
const PRIVATE = new Set(['AUTH', 'CLIENT', 'DISCARD', 'HELLO', 'INFO', 'MULTI', 'PING', 'QUIT', 'SELECT', 'UNWATCH']);

export const isPrivate = ({ name, connection }: Request): boolean =>
  PRIVATE.has(name) || (connection.transaction !== undefined && name !== 'EXEC');

/** One process's network. It holds back each command, including those of a pipeline, until it is released. */
export class Gate implements Network {
  readonly latency = 0;
  readonly held: Request[] = [];
  /** Everything that the process has received, and when. Its code is deterministic, so this identifies its state. */
  history = '';
  readonly #server: Server;
  readonly #getLine: () => number;
  /** Each connection's released commands that have no reply yet. */
  readonly #unanswered = new Map<Connection, Request[]>();
  readonly #closing = new Set<Connection>();

  constructor(server: Server, getLine: () => number) {
    this.#server = server;
    this.#getLine = getLine;
  }

  /** A released command that is waiting inside Redis, such as BZPOPMIN. */
  get blocked(): Request | undefined {
    return [...this.#unanswered.values()].flat()[0];
  }

  /** Equal when the same connections would have their transactions refused. */
  get watchState(): string {
    return [...this.#unanswered.keys()].map(({ watched }) => watched.changed).join();
  }

  connect(client: Client): Pick<Connection, 'receive' | 'close'> {
    const parser = new RequestParser();
    const unanswered: Request[] = [];
    const connection = this.#server.connect({
      ...client,
      send: (bytes) => {
        // In RESP3, a subscriber can be sent a message while one of its commands is blocked.
        const isMessage = bytes.startsWith('>') && !unanswered[0]?.name.endsWith('SUBSCRIBE');
        const request = isMessage ? undefined : unanswered.shift();
        if (request) request.reply = bytes;
        // HELLO's reply has the connection's id, which would keep equivalent orders apart.
        this.history += `${this.#server.host.now()}${request?.name === 'HELLO' ? '' : bytes}`;
        client.send(bytes);
      },
    });
    this.#unanswered.set(connection, unanswered);
    return {
      receive: (bytes) => {
        const line = this.#getLine();
        for (const words of parser.feed(bytes))
          this.held.push({ name: words[0]!.toUpperCase(), words, line, connection });
      },
      close: () => {
        this.#closing.add(connection);
        this.#closeIfDrained(connection);
      },
    };
  }

  /** Lets the oldest held command reach Redis. */
  release(): void {
    const request = this.held.shift()!;
    const { connection, words } = request;
    request.queued = connection.transaction?.commands;
    this.#unanswered.get(connection)?.push(request);
    connection.receive(encodeCommand(words));
    this.#closeIfDrained(connection);
  }

  #closeIfDrained(connection: Connection): void {
    if (!this.#closing.has(connection) || this.held.some((request) => request.connection === connection)) return;
    connection.close();
    this.#unanswered.delete(connection);
  }
}
