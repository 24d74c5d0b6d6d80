/** A queue on real Redis that looks as if it has been in production for a while, for testing advice. */
import * as latest from 'bullmq';
import * as five from 'bullmq-5';
import { Redis } from 'ioredis';
import type { Status } from '#engine/redis/protocol/reply.ts';
import { RealRedis } from './real-redis.ts';

export type BullMQ = typeof latest;

export const BULLMQ_VERSIONS: readonly { readonly version: string; readonly bullmq: BullMQ }[] = [
  { version: 'latest', bullmq: latest },
  { version: '5.81.6', bullmq: five as unknown as BullMQ },
];

const HOUR = 3_600_000;
const LISTS = new Set(['wait', 'paused', 'active']);
const SETS = new Set(['prioritized', 'delayed', 'waiting-children', 'completed', 'failed', 'repeat']);
/** Bookkeeping that any operation may touch. */
const BOOKKEEPING = /^bull:[^:]+:(?:events|marker|id|pc|stalled|stalled-check)$/;

/** How many ordinary jobs each state holds. Their ids are `STATE-N`. All but `active` need more than one batch. */
export const COUNTS = { completed: 1100, failed: 1050, wait: 1050, prioritized: 1050, delayed: 1050, active: 5 };

/** Every job and key, by name: a job's states, if any, and everything stored for it. */
export type Inventory = ReadonlyMap<string, { readonly state: string; readonly content: string }>;

/**
 * The queue `mail` holds the jobs in {@link COUNTS}, the schedulers `monthly` (cron) and `heartbeat` (interval), the
 * deduplicated job `sync`, and two flows with a failed child: `ship` waits for `charge`, and `invoice`, in the
 * neighbouring queue `billing`, waits for `tax`. The server also holds an unrelated sorted set, `board`.
 *
 * It also holds the cases that advice tends to overlook:
 *
 * - A nested flow, `trip` → `booking` → `flight` and `hotel`. `hotel` is delayed, and the others have failed.
 * - A failed parent, `payroll`, with two failed children, `wages` and `pensions`.
 * - A flow with colons in an id: `refund` waits for the delayed `order:42:credit` and the failed `approve`.
 * - The scheduler `archive`, whose last run waits for its failed child `upload`.
 * - The schedulers in {@link OVERDUE}, whose runs are at the back of `wait`.
 * - {@link TENANTS} schedulers called `tenant:N`, whose runs are due before every other delayed job.
 */
export class LivedInQueue {
  readonly server: RealRedis;
  readonly bullmq: BullMQ;
  readonly redis: Redis;
  readonly options: { readonly connection: { readonly path: string } };
  readonly queue: latest.Queue;
  readonly neighbour: latest.Queue;
  readonly #workers: latest.Worker[] = [];
  #dump: string[][] = [];

  static async start(bullmq: BullMQ): Promise<LivedInQueue> {
    const app = new LivedInQueue(await RealRedis.start(), bullmq);
    await app.#fill();
    const keys = (await app.server.call('KEYS', '*')) as string[];
    const values = await app.server.pipeline(keys.map((key) => ['DUMP', key]));
    app.#dump = keys.map((key, index) => ['RESTORE', key, '0', String(values[index])]);
    return app;
  }

  private constructor(server: RealRedis, bullmq: BullMQ) {
    this.server = server;
    this.bullmq = bullmq;
    this.redis = new Redis(server.socketPath);
    this.options = { connection: { path: server.socketPath } };
    this.queue = new bullmq.Queue('mail', this.options);
    this.neighbour = new bullmq.Queue('billing', this.options);
  }

  /** Closes any workers and restores the original data, on this server or another one. */
  async reset(server: RealRedis = this.server): Promise<void> {
    await this.#closeWorkers();
    await server.pipeline([['FLUSHALL'], ...this.#dump]);
  }

  /** Takes every ready job out of the queue, so that the jobs that a test adds or releases run next. */
  async dropBacklog(): Promise<void> {
    await this.redis.del('bull:mail:wait', 'bull:mail:prioritized');
  }

  /** Starts a worker on `mail`. Without a handler, it only takes a job when asked. */
  startWorker(handler: latest.Processor | null = null, options: Partial<latest.WorkerOptions> = {}): latest.Worker {
    const worker = new this.bullmq.Worker('mail', handler, { ...this.options, skipStalledCheck: true, ...options });
    this.#workers.push(worker);
    return worker;
  }

  /** Runs every job that is ready, and returns the jobs that reached the handler, in order. */
  async runReadyJobs(handler?: (job: latest.Job) => unknown): Promise<latest.Job[]> {
    const started: latest.Job[] = [];
    const processor = async (job: latest.Job) => started.push(job) && handler?.(job);
    const worker = this.startWorker(processor, { autorun: false });
    const take = () => worker.getNextJob('token', { block: false });
    for (let job = await take(); job; job = await take()) await worker.processJob(job, 'token', () => false);
    return started;
  }

  /** Runs an operation and returns what it changed, as in `{ 'mail:a': 'failed → gone' }`. */
  changesFrom(operation: () => Promise<unknown>): Promise<Record<string, string>> {
    return changesFrom(this.server, operation);
  }

  async stop(): Promise<void> {
    await this.#closeWorkers();
    await Promise.all([this.queue.close(), this.neighbour.close(), this.redis.quit()]);
    await this.server.stop();
  }

  async #closeWorkers(): Promise<void> {
    const workers = this.#workers.splice(0);
    // In BullMQ 5, closing a worker that is still connecting causes an unhandled rejection.
    await Promise.allSettled(workers.map((worker) => worker.waitUntilReady()));
    await Promise.all(workers.map((worker) => worker.close(true)));
  }

  async #fill(): Promise<void> {
    const { queue } = this;
    const worker = this.startWorker(null, { lockDuration: HOUR });
    const add = (state: keyof typeof COUNTS, options: (n: number) => latest.JobsOptions = () => ({})) =>
      queue.addBulk(
        Array.from({ length: COUNTS[state] }, (_, n) => ({
          name: state,
          data: { n },
          opts: { jobId: `${state}-${n}`, ...options(n) },
        })),
      );
    const take = (count: number) =>
      Promise.all(Array.from({ length: count }, () => worker.getNextJob('token', { block: false })));
    const fail = async (count: number) =>
      Promise.all((await take(count)).map((job) => job.moveToFailed(new Error('declined'), 'token', false)));

    const flows = new this.bullmq.FlowProducer(this.options);
    for (const [queueName, parent, child] of [
      ['mail', 'ship', 'charge'],
      ['billing', 'invoice', 'tax'],
    ] as const) {
      const children = [{ name: child, queueName: 'mail', opts: { jobId: child } }];
      await flows.add({ name: parent, queueName, opts: { jobId: parent }, children });
    }
    await flows.close();
    await fail(2);
    await this.#addFailedFlows(take, fail);
    await add('failed', (n) => ({ priority: n % 2 === 0 ? 0 : 100 }));
    await fail(COUNTS.failed);
    await queue.upsertJobScheduler('heartbeat', { every: HOUR }, { data: { beat: true } });
    await add('completed');
    await Promise.all((await take(COUNTS.completed + 1)).map((job) => job.moveToCompleted('sent', 'token', false)));
    await add('active');
    await take(COUNTS.active);

    await add('wait');
    await add('prioritized', (n) => ({ priority: n + 1 }));
    await add('delayed', (n) => ({ delay: 2 * HOUR + n, priority: n % 3 }));
    await queue.add('sync', {}, { jobId: 'sync', delay: 2 * HOUR, deduplication: { id: 'sync' } });
    await queue.upsertJobScheduler('monthly', MONTHLY, { data: { report: true } });
    for (const [id, schedule] of Object.entries(OVERDUE))
      await queue.upsertJobScheduler(id, { ...schedule, immediately: 'pattern' in schedule }, { data: { for: id } });
    const daily = { every: 24 * HOUR, startDate: Date.now() + 0.75 * HOUR };
    await Promise.all(Array.from({ length: TENANTS }, (_, n) => queue.upsertJobScheduler(`tenant:${n}`, daily)));
    await this.neighbour.add('receipt', {}, { jobId: 'receipt' });
    await this.redis.zadd('board', 1, 'ann', 2, 'bob');
    await this.#closeWorkers();
  }

  async #addFailedFlows(
    take: (count: number) => Promise<latest.Job[]>,
    fail: (count: number) => Promise<unknown>,
  ): Promise<void> {
    const flows = new this.bullmq.FlowProducer(this.options);
    const [vital, later] = [{ failParentOnFailure: true }, { delay: 2 * HOUR }];
    await flows.add(step('trip', {}, step('booking', vital, step('flight', vital), step('hotel', later))));
    await flows.add(step('payroll', {}, step('wages', vital), step('pensions', vital)));
    await flows.add(step('refund', {}, step('order:42:credit', later), step('approve', {})));
    await flows.close();
    await fail(4);
    // A worker fails a parent when it takes it.
    await this.runReadyJobs();

    await this.queue.upsertJobScheduler('archive', { every: 24 * HOUR });
    const run = (await take(1))[0]!;
    await this.queue.add('upload', {}, { jobId: 'upload', parent: { id: run.id!, queue: 'bull:mail' } });
    await run.moveToWaitingChildren('token');
    await fail(1);
  }
}

const step = (jobId: string, opts: latest.JobsOptions, ...children: latest.FlowJob[]): latest.FlowJob => ({
  name: jobId,
  queueName: 'mail',
  opts: { jobId, ...opts },
  children,
});

/** Schedules whose pending runs are waiting behind the backlog. */
export const OVERDUE = { annual: { pattern: '0 3 1 1 *', tz: 'UTC' }, poll: { every: 24 * HOUR } };

export const TENANTS = 1000;

/** The schedule of `monthly`. Its start date keeps the next run in the future whenever the tests run. */
export const MONTHLY = { pattern: '0 9 1 * *', tz: 'UTC', startDate: Date.now() + 24 * HOUR };

/** The expected changes when every ordinary job of one state changes in the same way. */
export function everyJob(state: keyof typeof COUNTS, change: string | ((n: number) => string)): Record<string, string> {
  return Object.fromEntries(
    Array.from({ length: COUNTS[state] }, (_, n) => [
      `mail:${state}-${n}`,
      typeof change === 'string' ? change : change(n),
    ]),
  );
}

const READ: Readonly<Record<string, (key: string) => string[]>> = {
  hash: (key) => ['HGETALL', key],
  list: (key) => ['LRANGE', key, '0', '-1'],
  set: (key) => ['SMEMBERS', key],
  stream: (key) => ['XLEN', key],
  string: (key) => ['GET', key],
  zset: (key) => ['ZRANGE', key, '0', '-1', 'WITHSCORES'],
};

/** The order of these replies can change without any write. */
const UNORDERED: Readonly<Record<string, (reply: string[]) => unknown>> = {
  hash: (reply) => pairs(reply).toSorted(),
  set: (reply) => reply.toSorted(),
};

export async function takeInventory(server: RealRedis): Promise<Inventory> {
  const keys = ((await server.call('KEYS', '*')) as string[]).filter((key) => !BOOKKEEPING.test(key)).toSorted();
  const types = ((await server.pipeline(keys.map((key) => ['TYPE', key]))) as Status[]).map(({ text }) => text);
  const values = await server.pipeline(keys.map((key, index) => READ[types[index]!]!(key)));
  const entries = new Map<string, { state: string; content: string }>();
  function record(name: string, state: string, content: unknown): void {
    const entry = entries.get(name) ?? { state: '', content: '' };
    entries.set(name, {
      state: [entry.state, state].filter(Boolean).join('+'),
      content: `${entry.content}\n${content}`,
    });
  }
  for (const [index, key] of keys.entries()) {
    const [, queue, suffix = ''] = /^bull:([^:]+):(.+)$/.exec(key) ?? [];
    const value = values[index] as string[];
    if (LISTS.has(suffix)) for (const id of value) record(`${queue}:${id}`, suffix, '');
    else if (SETS.has(suffix))
      for (const [id, score] of pairs(value))
        record(suffix === 'repeat' ? `${queue}:repeat:${id}` : `${queue}:${id}`, suffix, score);
    else record(key.replace(/^bull:/, ''), '', UNORDERED[types[index]!]?.(value) ?? value);
  }
  return entries;
}

const describe = (entry?: { state: string }): string => (entry ? entry.state || 'stored' : 'gone');

export function compareInventories(before: Inventory, after: Inventory): Record<string, string> {
  const changes: Record<string, string> = {};
  for (const name of new Set([...before.keys(), ...after.keys()])) {
    const [old, now] = [before.get(name), after.get(name)];
    if (old?.state !== now?.state) changes[name] = `${old ? describe(old) : 'new'} → ${describe(now)}`;
    else if (old?.content !== now?.content) changes[name] = 'edited';
  }
  return changes;
}

/** Runs an operation, and returns what it changed on a server. */
export async function changesFrom(
  server: RealRedis,
  operation: () => Promise<unknown>,
): Promise<Record<string, string>> {
  const before = await takeInventory(server);
  await operation();
  return compareInventories(before, await takeInventory(server));
}

function pairs(flat: readonly string[]): [string, string][] {
  return flat.flatMap((item, index) => (index % 2 === 0 ? [[item, flat[index + 1]!]] : []));
}
