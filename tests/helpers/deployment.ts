/** Real servers, replicas and clients that last for one test. */
import { Queue, Worker, type QueueOptions, type RedisOptions, type WorkerOptions } from 'bullmq';
import { Redis } from 'ioredis';
import { randomUUID } from 'node:crypto';
import { test as base, vi } from 'vitest';
import { FaultyLink } from './faulty-link.ts';
import { RealRedis } from './real-redis.ts';

export const until = (condition: () => unknown): Promise<unknown> =>
  vi.waitUntil(condition, { timeout: 40_000, interval: 20 });
export const direct = (server: RealRedis): { path: string } => ({ path: server.socketPath });
export const through = (link: FaultyLink): RedisOptions => ({
  ...link.address,
  retryStrategy: () => 50,
  disconnectTimeout: 50,
});
export const untilInfo = (server: RealRedis, text: string): Promise<unknown> =>
  until(async () => String(await server.call('INFO', 'all')).includes(text));

export const untilAofIsWritten = (server: RealRedis): Promise<unknown> =>
  until(async () => {
    const info = String(await server.call('INFO', 'persistence'));
    return ['rewrite_in_progress:0', 'rewrite_scheduled:0', 'last_bgrewrite_status:ok'].every((field) =>
      info.includes(`aof_${field}`),
    );
  });

export async function turnOnAof(server: RealRedis): Promise<void> {
  await server.call('CONFIG', 'SET', 'appendonly', 'yes');
  await untilAofIsWritten(server);
}

export async function crash(server: RealRedis): Promise<void> {
  const [, pid] = /process_id:(\d+)/.exec(String(await server.call('INFO', 'server')))!;
  process.kill(Number(pid), 'SIGKILL');
  await server.died.catch(() => {});
}

export async function untilReplicated(primary: RealRedis, replica: RealRedis): Promise<void> {
  const token = randomUUID();
  await primary.call('SET', 'checkpoint', token);
  await until(async () => (await replica.call('GET', 'checkpoint')) === token);
}

/** Starts one test's servers and clients, and closes them in reverse order, the clients first. */
export class Deployment {
  /** The version of BullMQ that new clients use. */
  bullmq = { Queue, Worker };
  readonly ran: string[] = [];
  readonly errors: string[] = [];
  readonly #cleanups: (() => unknown)[] = [];
  readonly #servers: (RealRedis | FaultyLink)[] = [];

  own<T>(resource: T, close: (resource: T) => unknown): T {
    this.#cleanups.unshift(() => close(resource));
    return resource;
  }

  async server(...settings: string[]): Promise<RealRedis> {
    const server = await RealRedis.start(null, '--repl-diskless-sync', 'no', ...settings);
    this.#servers.unshift(server);
    return server;
  }

  async link(server: RealRedis): Promise<FaultyLink> {
    const link = await FaultyLink.start(server.socketPath);
    this.#servers.unshift(link);
    return link;
  }

  async replicatedPair(...settings: string[]): Promise<{ primary: RealRedis; replica: RealRedis; link: FaultyLink }> {
    const primary = await this.server(...settings);
    const link = await this.link(primary);
    const replica = await this.server(...settings, '--replicaof', link.address.host, String(link.address.port));
    await untilReplicated(primary, replica);
    return { primary, replica, link };
  }

  /** Starts a pair of servers, and a producer that reaches the primary through an endpoint, which can move. */
  async pairWithEndpoint(...settings: string[]) {
    const pair = await this.replicatedPair(...settings);
    const endpoint = await this.link(pair.primary);
    const queue = this.queue(through(endpoint));
    await queue.waitUntilReady();
    async function reconnectTo(server: RealRedis): Promise<void> {
      endpoint.cut();
      endpoint.routeTo(server.socketPath);
      await queue.count();
    }
    return { ...pair, endpoint, queue, reconnectTo };
  }

  /** Promotes the replica, and returns the link through which the old primary then copies it. */
  async swapRoles(primary: RealRedis, replica: RealRedis): Promise<FaultyLink> {
    await replica.call('REPLICAOF', 'NO', 'ONE');
    const link = await this.link(replica);
    await primary.call('REPLICAOF', link.address.host, String(link.address.port));
    await untilReplicated(replica, primary);
    return link;
  }

  client(server: RealRedis): Redis {
    return this.own(new Redis(server.socketPath), (client) => client.disconnect());
  }

  queue(connection: QueueOptions['connection'], name = 'mail'): Queue {
    const queue = new this.bullmq.Queue(name, { connection }).on('error', ({ message }) => this.errors.push(message));
    return this.own(queue, () => queue.close());
  }

  worker(connection: WorkerOptions['connection'], options: Partial<WorkerOptions> = {}, name = 'mail'): Worker {
    const worker = new this.bullmq.Worker(name, async (job) => void this.ran.push(job.name), {
      connection,
      drainDelay: 0.2,
      runRetryDelay: 50,
      ...options,
    });
    worker.on('error', ({ message }) => this.errors.push(message));
    return this.own(worker, () => worker.close(true));
  }

  async close(): Promise<void> {
    for (const cleanup of this.#cleanups) await cleanup();
    for (const server of this.#servers) await server.stop();
  }
}

export const test = base.extend<{ app: Deployment }>({
  // oxlint-disable-next-line no-empty-pattern -- Vitest reads a fixture's dependencies from this pattern
  async app({}, provide) {
    const app = new Deployment();
    await provide(app);
    await app.close();
  },
});
