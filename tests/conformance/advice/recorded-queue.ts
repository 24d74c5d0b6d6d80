/** A queue with a replica, a running worker and the application's records, for tests that lose and restore jobs. */
import type { FlowJob, FlowProducer, Job, JobsOptions, Queue, Worker } from 'bullmq';
import { dirname } from 'node:path';
import { DAY } from '#lib/time.ts';
import { crash, through, until, untilReplicated, type Deployment } from '../../helpers/deployment.ts';
import type { BullMQ } from '../../helpers/lived-in-queue.ts';
import type { RealRedis } from '../../helpers/real-redis.ts';
import { Records } from '../../helpers/records.ts';
import { restoreLostJobs } from '../../helpers/remedies.ts';

export const LATER = { delay: DAY };
export const throttled = (id: string): JobsOptions => ({ deduplication: { id, ttl: 2 * DAY } });
export const simple = (id: string): JobsOptions => ({ deduplication: { id } });
export const keepingLast = (id: string): JobsOptions => ({ deduplication: { id, keepLastIfActive: true } });
export const debounced = (id: string, ms = DAY): JobsOptions => ({
  delay: ms,
  deduplication: { id, ttl: ms, extend: true, replace: true },
});

/** A job of a flow. It has an automatic id unless the options give it one. */
export const node = (name: string, opts: JobsOptions = {}, ...children: FlowJob[]): FlowJob => ({
  name,
  queueName: 'mail',
  opts,
  children,
});

/** The jobs from {@link RecordedQueue.start} that should run, once each. */
const OLDER_WORK = ['sent', 'purged', 'reminder', 'invoice', 'alert', 'draft-2', 'sync'].concat(
  ['charge', 'pack', 'ship'],
  ['resize', 'publish'],
  ['report'],
);

type Servers = Awaited<ReturnType<Deployment['pairWithEndpoint']>>;

export class RecordedQueue {
  readonly records = new Records();
  readonly queue: Queue;
  readonly worker: Worker;
  /** The current primary. */
  server: RealRedis;
  /** Runs at the start of every job. */
  onStart: (job: Job) => unknown = () => {};
  readonly #deployment: Deployment;
  readonly #servers: Servers;
  readonly #flows: FlowProducer;

  /** Starts the servers and the worker, and adds pending, finished, failed and dropped jobs of every kind. */
  static async start(deployment: Deployment, bullmq: BullMQ): Promise<RecordedQueue> {
    deployment.bullmq = bullmq;
    const app = new RecordedQueue(deployment, await deployment.pairWithEndpoint(), bullmq);
    await app.#fill();
    return app;
  }

  private constructor(deployment: Deployment, servers: Servers, bullmq: BullMQ) {
    this.#deployment = deployment;
    this.#servers = servers;
    this.server = servers.primary;
    this.queue = servers.queue;
    const connection = through(servers.endpoint);
    const handler = (job: Job): Promise<void> =>
      this.records.track(job, async () => {
        await this.onStart(job);
        if (job.name?.startsWith('failing-')) throw new Error('declined');
      });
    const options = { connection, drainDelay: 0.2, runRetryDelay: 50 };
    this.worker = deployment.own(new bullmq.Worker('mail', handler, options), (worker) => worker.close(true));
    this.#flows = deployment.own(new bullmq.FlowProducer({ connection }), (flows) => flows.close());
    this.worker.on('error', () => {});
    this.#flows.on('error', () => {});
  }

  /** Adds a job, and returns its id. A job whose name starts with `failing-` fails. */
  async add(name: string, options: JobsOptions = {}): Promise<string> {
    return (await this.records.addJob(this.queue, name, { for: name }, options)).id!;
  }

  addFlow(flow: FlowJob): Promise<void> {
    return this.records.addFlow(this.#flows, flow);
  }

  /** Deletes some of the queue's keys, as eviction would. */
  async evict(...suffixes: string[]): Promise<void> {
    for (const suffix of suffixes)
      if ((await this.server.call('DEL', `bull:mail:${suffix}`)) !== 1) throw new Error(`There is no key ${suffix}`);
  }

  /** Makes some writes that reach neither the replica nor the disk, and then replaces the primary. */
  async loseWrites(outage: 'failover' | 'restart', write: () => unknown): Promise<void> {
    const { primary, replica, link, reconnectTo } = this.#servers;
    await this.untilIdle();
    await untilReplicated(primary, replica);
    await primary.call('SAVE');
    link.cut();
    await write();
    await crash(primary);
    if (outage === 'failover') await replica.call('REPLICAOF', 'NO', 'ONE');
    this.server = outage === 'failover' ? replica : await this.#deployment.server('--dir', dirname(primary.socketPath));
    await reconnectTo(this.server);
  }

  restore(): Promise<void> {
    return restoreLostJobs(this.queue, this.records, { isAfterFailover: this.server !== this.#servers.primary });
  }

  async untilIdle(): Promise<void> {
    await until(async () => (await this.queue.getJobCountByTypes('waiting', 'prioritized', 'active')) === 0);
  }

  /** Makes every delayed job due, apart from a scheduler's run, and waits for the worker to run them all. */
  async drain(): Promise<void> {
    await this.untilIdle();
    const ids = (await this.queue.getRanges(['delayed'], 0, -1, true)).filter((id) => !id.startsWith('repeat:'));
    for (const id of ids) {
      // Unlike promote(), this also works on an id that has lost its hash.
      await this.server.call('ZADD', 'bull:mail:delayed', 'XX', '1', id);
      await this.server.call('ZADD', 'bull:mail:marker', '0', '0');
      await until(async () => (await this.server.call('ZSCORE', 'bull:mail:delayed', id)) === null);
      await this.untilIdle();
    }
  }

  /**
   * Drains the queue, and returns the work that was done, in order. It leaves out one run of each older job, and lists
   * any of those that never ran as `lost NAME`.
   */
  async finish(): Promise<string[]> {
    await this.drain();
    const { done } = this.records;
    return [
      ...done.filter((name, index) => !OLDER_WORK.includes(name) || done.indexOf(name) < index),
      ...OLDER_WORK.filter((name) => !done.includes(name)).map((name) => `lost ${name}`),
    ];
  }

  async #fill(): Promise<void> {
    const removed = { removeOnComplete: true, removeOnFail: true };
    await this.add('sent');
    await this.add('purged', removed);
    await this.add('failing-kept');
    await this.add('failing-purged', removed);
    await this.add('reminder', LATER);
    await this.add('invoice', { ...LATER, jobId: 'invoice' });
    for (const name of ['alert', 'alert-again']) await this.add(name, throttled('alert'));
    for (const name of ['draft-1', 'draft-2']) await this.add(name, debounced('draft'));
    for (const name of ['sync', 'sync-again']) await this.add(name, { ...LATER, ...simple('sync') });
    await this.addFlow(node('ship', {}, node('charge', removed), node('pack', LATER)));
    await this.addFlow(node('publish', removed, node('resize', removed)));
    await this.addFlow(node('report', {}, node('failing-chart', { ...removed, ignoreDependencyOnFailure: true })));
    await this.records.addScheduler(this.queue, 'digest', { every: DAY, startDate: Date.now() + DAY });
    await this.untilIdle();
  }
}
