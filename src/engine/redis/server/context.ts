/** The interfaces that commands, connections and the server share, so that their imports form no cycle. */
import type { Callable, Command } from '../commands/command.ts';
import type { Reply } from '../protocol/reply.ts';
import type { Redis } from '../redis.ts';
import type { WatchedKeys } from '../structures/watched-keys.ts';
import type { BlockedClients } from './blocked-clients.ts';
import type { Protocol } from './protocol.ts';
import type { Subscriptions } from './subscriptions.ts';

/** The clock and timers that a server runs on. */
export interface Host {
  /** Returns Unix time in ms. */
  readonly now: () => number;
  /** Starts a timer and returns a function that cancels it. */
  readonly schedule: (ms: number, callback: () => void) => () => void;
}

/** The server, as seen by its connections and their commands. */
export interface ServerContext {
  readonly redis: Redis;
  readonly host: Host;
  readonly blocked: BlockedClients;
  readonly commands: ConnectionCommandTable;
  readonly protocols: readonly Protocol[];
  /** Open connections by id, oldest first. */
  readonly connections: Map<number, ConnectionContext>;
  /** Checks whether recent writes made an awaited key ready. */
  noteWrites(): void;
  /** Queues an unblocked connection to resume once the current client has been answered. */
  resumeLater(connection: ConnectionContext): void;
  /** Resumes the queued connections. */
  resumeServed(): void;
  /** Like {@link Host.schedule}, but also resumes any connection that the callback unblocks. */
  schedule(ms: number, callback: () => void): () => void;
}

/** A connection, as seen by commands and the server. */
export interface ConnectionContext {
  readonly server: ServerContext;
  readonly id: number;
  /** Set by `CLIENT SETNAME` and `CLIENT SETINFO`. */
  readonly names: { client: string; library: string; libraryVersion: string };
  readonly watched: WatchedKeys;
  readonly subscriptions: Subscriptions;
  readonly commandNames: string[];
  protocol: Protocol;
  /** The index of the selected database. */
  database: number;
  transaction: Transaction | undefined;
  /** Finds a connection or keyspace command, ignoring case. */
  command(name: string): ConnectionCommand | Command | undefined;
  /** Runs a command without blocking and returns the encoded reply. */
  run(words: readonly string[]): string;
  /** Sends an encoded push message. */
  push(message: string): void;
  /** Processes buffered requests. */
  resume(): void;
  /** Unblocks the client with an encoded reply. Returns false if it was not blocked. */
  unblock(reply: string): boolean;
  /** Unblocks the client as if its timeout had passed. Returns false if it was not blocked. */
  timeOut(): boolean;
  /** The connection's line in `CLIENT LIST`. */
  describe(): string;
}

/** The commands queued since `MULTI`. */
export interface Transaction {
  readonly commands: (readonly string[])[];
  /** Whether a command was rejected while queueing, which makes `EXEC` abort. */
  hasErrors: boolean;
}

/** A pre-encoded reply, for what {@link Reply} cannot express, such as RESP2's two nils. */
export class Encoded {
  readonly bytes: string;
  constructor(bytes: string) {
    this.bytes = bytes;
  }
}

/** A command that needs its connection as well as the keyspace. */
export interface ConnectionCommand extends Callable {
  /** Runs immediately inside `MULTI` instead of being queued. */
  readonly immediate?: true;
  /** Allowed while a RESP2 client is subscribed. */
  readonly whileSubscribed?: true;
  /** @throws {ErrorReply} */
  readonly run: (connection: ConnectionContext, args: readonly string[]) => Reply | Encoded;
}

/** Connection commands by lower-case name. */
export type ConnectionCommandTable = Readonly<Record<string, ConnectionCommand>>;
