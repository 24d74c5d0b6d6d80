import { runOn } from '../budget.ts';
import { findByName, refusalOf, type Callable, type Command, type Wait } from '../commands/command.ts';
import { unknownCommand } from '../protocol/errors.ts';
import { ErrorReply, Status, type Reply } from '../protocol/reply.ts';
import { encodeReply, RequestParser } from '../protocol/resp.ts';
import { WatchedKeys } from '../structures/watched-keys.ts';
import type { Waiter } from './blocked-clients.ts';
import {
  Encoded,
  type ConnectionCommand,
  type ConnectionContext,
  type ServerContext,
  type Transaction,
} from './context.ts';
import { isHttp } from './http.ts';
import { RESP2 } from './protocol.ts';
import { Subscriptions } from './subscriptions.ts';
import { execAbortError } from './transaction-commands.ts';

/** The other end of a connection. */
export interface Client {
  /** Its address and port, as `CLIENT LIST` shows them. */
  readonly address: string;
  /** Takes encoded replies, byte strings, in order. */
  readonly send: (bytes: string) => void;
  /** Closes the transport after flushing pending replies. */
  readonly hangUp: () => void;
}

/** The longest timer delay in ms (about 24 days). Longer timeouts never fire. */
const MAX_TIMEOUT = 2 ** 31 - 1;
const QUEUED = encodeReply(new Status('QUEUED'));

/** One client's state, request parsing and command dispatch. */
export class Connection implements ConnectionContext {
  readonly server: ServerContext;
  readonly client: Client;
  readonly id: number;
  readonly names = { client: '', library: '', libraryVersion: '' };
  readonly watched: WatchedKeys;
  readonly subscriptions = new Subscriptions();
  protocol = RESP2;
  database = 0;
  transaction: Transaction | undefined;
  readonly #parser = new RequestParser();
  /** Received bytes that have not been parsed yet. */
  #inbox = '';
  #waiter: Waiter | undefined;
  /** Messages the running command pushed to its own client. They are sent after the reply. */
  #messages: string | undefined;
  #isClosed = false;
  readonly #connectedAt: number;
  #activeAt: number;
  #lastCommand = 'NULL';

  constructor(server: ServerContext, client: Client, id: number) {
    this.server = server;
    this.client = client;
    this.id = id;
    this.watched = new WatchedKeys(server.redis.db);
    this.#connectedAt = server.host.now();
    this.#activeAt = this.#connectedAt;
  }

  /** Buffers bytes from the client and answers each complete request, unless the client is blocked. */
  receive(bytes: string): void {
    this.#activeAt = this.server.host.now();
    this.#inbox += bytes;
    this.resume();
    this.server.resumeServed();
  }

  resume(): void {
    if (this.#isClosed || this.#waiter) return;
    const bytes = this.#inbox;
    this.#inbox = '';
    try {
      for (const words of this.#parser.feed(bytes)) {
        this.#answer(words);
        if (this.#isClosed || this.#waiter) return;
      }
    } catch (error) {
      if (!(error instanceof ErrorReply)) throw error;
      this.client.send(encodeReply(error));
      this.close();
    }
  }

  command(name: string): ConnectionCommand | Command | undefined {
    return this.#ownCommand(name) ?? this.server.redis.command(name);
  }

  get commandNames(): string[] {
    return [...new Set([...this.server.redis.commandNames, ...Object.keys(this.server.commands)])];
  }

  run(words: readonly string[]): string {
    return this.#encode(words, this.#call(words, this.#ownCommand(words[0] ?? '')));
  }

  push(message: string): void {
    if (this.#messages === undefined) this.client.send(message);
    else this.#messages += message;
  }

  unblock(reply: string): boolean {
    if (!this.#waiter) return false;
    this.#stopWaiting();
    this.client.send(reply);
    this.server.resumeLater(this);
    return true;
  }

  timeOut(): boolean {
    return this.unblock(this.protocol.encode(null, true));
  }

  /** Puts a blocked client behind the others, as if it had only just blocked. */
  requeue(): void {
    if (!this.#waiter) return;
    this.server.blocked.remove(this.#waiter);
    this.server.blocked.add(this.#waiter);
  }

  /** Closes the connection. Safe to call more than once. */
  close(): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.#stopWaiting();
    this.server.connections.delete(this.id);
    this.client.hangUp();
  }

  describe(): string {
    const { subscriptions } = this;
    const now = this.server.host.now();
    const fields = {
      id: this.id,
      addr: this.client.address,
      name: this.names.client,
      age: Math.floor((now - this.#connectedAt) / 1000),
      idle: Math.floor((now - this.#activeAt) / 1000),
      flags: `${subscriptions.count > 0 ? 'P' : ''}${this.transaction ? 'x' : ''}${this.#waiter ? 'b' : ''}` || 'N',
      db: this.database,
      sub: subscriptions.channels.size,
      psub: subscriptions.patterns.size,
      ssub: 0,
      multi: this.transaction ? this.transaction.commands.length : -1,
      // There are no buffers here, but redis-py requires these fields.
      qbuf: 0,
      'qbuf-free': 0,
      'argv-mem': 0,
      obl: 0,
      oll: 0,
      omem: 0,
      'tot-mem': 0,
      cmd: this.#lastCommand,
      user: 'default',
      redir: -1,
      resp: this.protocol.version,
      'lib-name': this.names.library,
      'lib-ver': this.names.libraryVersion,
    };
    return Object.entries(fields)
      .map((field) => field.join('='))
      .join(' ');
  }

  #answer(words: readonly string[]): void {
    const name = words[0]?.toLowerCase() ?? '';
    if (isHttp(name)) return this.close();
    this.#messages = '';
    const reply = runOn(this.server.redis.budget, words, () => this.#replyTo(words));
    if (reply !== undefined) this.client.send(reply + this.#messages);
    this.#messages = undefined;
    if (name === 'quit') this.close();
    this.server.blocked.serve();
  }

  /** Returns the encoded reply, or undefined if the client blocks. */
  #replyTo(words: readonly string[]): string | undefined {
    const name = words[0] ?? '';
    const own = this.#ownCommand(name);
    const command = own ?? this.server.redis.command(name);
    if (!command) return this.#refuse(name, unknownCommand(name, words.slice(1)));
    const refusal = refusalOf(command, words);
    if (refusal) return this.#refuse(name, refusal);
    this.#lastCommand = fullName(command, words);
    if (this.subscriptions.count > 0 && this.protocol === RESP2 && !own?.whileSubscribed) {
      return this.#refuse(name, notWhileSubscribed(this.#lastCommand));
    }
    if (this.transaction && !own?.immediate) {
      this.transaction.commands.push(words);
      return QUEUED;
    }
    const reply = this.#call(words, own);
    const wait = reply === null ? this.server.redis.wait(words) : undefined;
    if (!wait) return this.#encode(words, reply);
    this.#wait(words, wait);
    return undefined;
  }

  /** A rejected command makes the open transaction fail; a rejected EXEC discards it. */
  #refuse(name: string, error: ErrorReply): string {
    if (name.toLowerCase() === 'exec') {
      this.transaction = undefined;
      return encodeReply(execAbortError(error));
    }
    if (this.transaction) this.transaction.hasErrors = true;
    return encodeReply(error);
  }

  #ownCommand(name: string): ConnectionCommand | undefined {
    return findByName(this.server.commands, name);
  }

  #call(words: readonly string[], own: ConnectionCommand | undefined): Reply | Encoded {
    if (!own) {
      const { redis } = this.server;
      redis.databases.selected = this.database;
      const reply = redis.run(words);
      this.database = redis.databases.selected;
      this.server.noteWrites();
      return reply;
    }
    try {
      return own.run(this, words.slice(1));
    } catch (error) {
      if (error instanceof ErrorReply) return error;
      throw error;
    }
  }

  #encode(words: readonly string[], reply: Reply | Encoded): string {
    if (reply instanceof Encoded) return reply.bytes;
    const nilArray = this.server.redis.command(words[0] ?? '')?.nilArray?.(words.slice(1));
    return this.protocol.encode(reply, nilArray, words);
  }

  #wait(words: readonly string[], wait: Wait): void {
    const timesOut = 0 < wait.timeout && wait.timeout <= MAX_TIMEOUT;
    const cancelTimer = timesOut ? this.server.schedule(wait.timeout, () => this.timeOut()) : () => {};
    this.#waiter = {
      wait,
      database: this.database,
      words: wait.words ?? words,
      serve: (reply) => this.unblock(this.#encode(words, reply)),
      cancelTimer,
    };
    this.server.blocked.add(this.#waiter);
  }

  #stopWaiting(): void {
    if (!this.#waiter) return;
    this.#waiter.cancelTimer();
    this.server.blocked.remove(this.#waiter);
    this.#waiter = undefined;
  }
}

function notWhileSubscribed(name: string): ErrorReply {
  return new ErrorReply(
    `ERR Can't execute '${name}': only (P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / PING / QUIT / RESET are allowed in this context`,
  );
}

/** A command's name as `CLIENT LIST` shows it: with the subcommand, if it has one. */
function fullName({ subcommands }: Callable, words: readonly string[]): string {
  return (subcommands && words[1] ? `${words[0]}|${words[1]}` : words[0]!).toLowerCase();
}
