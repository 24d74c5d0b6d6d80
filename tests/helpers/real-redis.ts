import { rmSync } from 'node:fs';
import { mkdtemp } from 'node:fs/promises';
import { connect, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import type { Reply } from '#engine/redis/protocol/reply.ts';
import { encodeCommand, ReplyDecoder } from '#engine/redis/protocol/resp-client.ts';
import { Child } from './child.ts';
import { familyOf, VersionDifferences } from './version-differences.ts';
import { noteAnswers } from '../../scripts/test/measured.ts';
import { findProgram, onPath } from '../../scripts/setup/programs.mjs';

/** The servers' temporary folders, removed when this process exits. */
const folders = new Set<string>();
process.on('exit', () => folders.forEach(removeFolder));

function removeFolder(folder: string): void {
  rmSync(folder, { recursive: true, force: true });
  folders.delete(folder);
}

/** A pipeline whose replies have not all arrived. */
interface Waiting {
  readonly commands: readonly (readonly string[])[];
  readonly replies: Reply[];
  readonly resolve: (replies: Reply[]) => void;
  readonly reject: (error: Error) => void;
}

/**
 * A private, empty redis-server with persistence off. It listens on a Unix socket to avoid port conflicts, and is
 * killed when this process exits.
 */
export class RealRedis {
  /** Where other clients find it: `new IORedis(real.socketPath)`, `redis-cli -s …`. */
  readonly socketPath: string;
  /** Options that connect BullMQ to this server with EchoMQ's key prefix. */
  readonly queueOptions: { readonly prefix: string; readonly connection: { path: string; maxRetriesPerRequest: null } };
  /** Rejects with the server's log if it exits unexpectedly. Use it in `Promise.race`. */
  readonly died: Promise<never>;
  readonly #child: Child;
  readonly #folder: string;
  readonly #socket: Socket;
  readonly #decoder: ReplyDecoder;
  readonly #waiting: Waiting[] = [];
  #failure: Error | undefined;
  #differences = new VersionDifferences('redis-7.2');
  #name = '';
  #answered = 0;

  /**
   * Starts a server and connects to it.
   * @param nilArray the value a nil array decodes to; a nil string is always null
   * @param settings extra command-line arguments for the server
   * @throws {Error} when no server is installed, or it does not come up
   */
  static async start(nilArray: Reply = null, ...settings: readonly string[]): Promise<RealRedis> {
    const binary = findServer();
    const folder = await mkdtemp(join(tmpdir(), 'redis-'));
    const socketPath = join(folder, 'socket');
    const options = ['--port', '0', '--unixsocket', socketPath, '--dir', folder, '--save', '', '--appendonly', 'no'];
    folders.add(folder);
    // Redis exits if the environment names a locale that isn't installed.
    const env = { LC_ALL: 'C' };
    const child = await Child.start(binary, [...options, ...settings], /ready to accept connections/i, env).catch(
      (cause: unknown) => {
        removeFolder(folder);
        throw new Error(`${binary} did not come up`, { cause });
      },
    );
    const real = new RealRedis(child, folder, new ReplyDecoder(nilArray));
    const info = String(await real.call('INFO', 'server'));
    const [, version = ''] = /redis_version:([\d.]+)/.exec(info) ?? [];
    const [, valkey] = /valkey_version:([\d.]+)/.exec(info) ?? [];
    real.#differences = new VersionDifferences(familyOf(info));
    real.#name = valkey === undefined ? `Redis ${version}` : `Valkey ${valkey}`;
    return real;
  }

  private constructor(child: Child, folder: string, decoder: ReplyDecoder) {
    this.socketPath = join(folder, 'socket');
    this.queueOptions = { prefix: 'emq', connection: { path: this.socketPath, maxRetriesPerRequest: null } };
    this.#child = child;
    this.died = child.died;
    this.died.catch((error: Error) => this.#fail(error));
    this.#folder = folder;
    this.#decoder = decoder;
    this.#socket = connect(this.socketPath).setEncoding('latin1');
    this.#socket.on('data', (chunk) => this.#receive(String(chunk)));
    this.#socket.on('error', () => {});
    // Killing the server makes pending calls reject with its log.
    this.#socket.on('close', () => child.kill());
  }

  /** The product and its version, such as `Redis 7.2.11` or `Valkey 9.1.0`. */
  get name(): string {
    return this.#name;
  }

  /** How this server is known to differ from the simulator. */
  get differences(): VersionDifferences {
    return this.#differences;
  }

  /** Sends one command, as byte strings. Resolves to its reply; an error is a reply too. */
  async call(...words: string[]): Promise<Reply> {
    const [reply = null] = await this.pipeline([words]);
    return reply;
  }

  /** Sends many commands, as byte strings, at once. Resolves to a reply for each, with errors in 7.2's wording. */
  async pipeline(commands: readonly (readonly string[])[]): Promise<Reply[]> {
    if (this.#failure) throw this.#failure;
    if (commands.length === 0) return [];
    return new Promise((resolve, reject) => {
      this.#waiting.push({ commands: [...commands], replies: [], resolve, reject });
      this.#socket.write(commands.map(encodeCommand).join(''), 'latin1');
    });
  }

  /** Ends the server and removes its folder. */
  async stop(): Promise<void> {
    noteAnswers(this.#name, this.#answered);
    await this.#child.stop();
    this.#fail(new Error('the real redis-server was stopped'));
    removeFolder(this.#folder);
  }

  #receive(chunk: string): void {
    for (const reply of this.#decoder.decode(chunk)) {
      const first = this.#waiting[0];
      if (!first) throw new Error('the real redis-server sent a reply that nobody waits for');
      first.replies.push(this.#differences.rewordReply(reply, first.commands[first.replies.length] ?? []));
      this.#answered += 1;
      if (first.replies.length < first.commands.length) continue;
      this.#waiting.shift();
      first.resolve(first.replies);
    }
  }

  #fail(error: Error): void {
    this.#failure = error;
    for (const { reject } of this.#waiting.splice(0)) reject(error);
  }
}

/**
 * The server to run: what REDIS_SERVER names, else redis-server or valkey-server on PATH.
 * @throws {Error} when there is none
 */
function findServer(): string {
  const found = findProgram('redis-server');
  if (found) return found;
  throw new Error('no redis-server on PATH: install it (apt-get install redis-server) or name one in REDIS_SERVER');
}

/**
 * The path of the command-line client beside the chosen server, or else of the one on PATH.
 * @throws {Error} if there is neither
 */
export function findRedisCli(): string {
  const folder = dirname(findServer());
  const names = ['redis-cli', 'valkey-cli'];
  const found = [...names.map((name) => join(folder, name)), ...names].map((name) => onPath(name)).find(Boolean);
  if (found) return found;
  throw new Error(`no redis-cli or valkey-cli in ${folder} or on PATH`);
}
