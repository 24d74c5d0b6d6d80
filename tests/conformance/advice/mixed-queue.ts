/** A small queue on real Redis with plain jobs, a scheduler and a flow, and a record of how each of them runs. */
import { FlowProducer, Queue, Worker, type FlowJob, type Job, type JobsOptions, type WorkerOptions } from 'bullmq';
import { onTestFinished, vi } from 'vitest';
import type { RealRedis } from '../../helpers/real-redis.ts';
import { Records } from '../../helpers/records.ts';

/** The successful runs of each kind of job. A run whose data isn't its own is listed with that data. */
export interface Outcome {
  /** Sorted by name. */
  readonly plain: readonly string[];
  /** The times of the runs. */
  readonly scheduler: readonly string[];
  /** In the order that they ran. */
  readonly flow: readonly string[];
  /** The jobs that have failed or are stranded. */
  readonly unfinished: readonly string[];
  /** The messages of the workers' `error` events. */
  readonly errors: readonly string[];
}

export const UNDISTURBED: Outcome = {
  plain: ['later', 'urgent', 'welcome'],
  scheduler: ['01:00', '02:00', '03:00'],
  flow: ['pay', 'pack', 'order'],
  unfinished: [],
  errors: [],
};

export const HOURLY = { pattern: '0 * * * *', tz: 'UTC' };
export const TEMPLATE = { name: 'digest', data: { for: 'digest' }, opts: { attempts: 2 } };

export const at = (time: string): number => Date.parse(`2030-01-01T${time}Z`);

export function step(name: string, opts: JobsOptions = {}, children: FlowJob[] = []): FlowJob {
  return { name, queueName: 'mail', data: { for: name }, opts: { jobId: name, ...opts }, children };
}

export const orderFlow = (pay?: JobsOptions, pack?: JobsOptions): FlowJob =>
  step('order', {}, [step('pay', pay), step('pack', pack)]);

export function closeAfterTest<Client extends { close(): Promise<void> }>(client: Client): Client {
  onTestFinished(() => client.close());
  return client;
}

type Handler = (job: Job, token: string) => unknown;

export class MixedQueue {
  readonly server: RealRedis;
  readonly options: { readonly connection: { readonly path: string }; readonly prefix: string };
  readonly queue: Queue;
  readonly records = new Records();
  readonly #runs: { job: Job; time: string }[] = [];
  readonly #errors: string[] = [];

  constructor(server: RealRedis, prefix = 'bull') {
    this.server = server;
    this.options = { connection: { path: server.socketPath }, prefix };
    this.queue = closeAfterTest(new Queue('mail', this.options));
  }

  /** Sets the clock to 00:10 and adds the jobs. `later` is due at 00:40, and the scheduler's id is `hourly`. */
  async fill(flow = orderFlow(), schedule: Parameters<Queue['upsertJobScheduler']>[1] = HOURLY): Promise<void> {
    vi.setSystemTime(at('00:10'));
    await this.addFlow(flow);
    await this.add('welcome');
    await this.add('urgent', { priority: 5 });
    await this.add('later', { delay: at('00:40') - Date.now() });
    await this.records.addScheduler(this.queue, 'hourly', schedule, TEMPLATE);
  }

  add(name: string, options: JobsOptions = {}): Promise<Job> {
    return this.records.addJob(this.queue, name, { for: name }, { jobId: name, ...options });
  }

  async addFlow(flow = orderFlow()): Promise<void> {
    await this.records.addFlow(closeAfterTest(new FlowProducer(this.options)), flow);
  }

  async job(id: string): Promise<Job> {
    return (await this.queue.getJob(id))!;
  }

  async redis(command: string): Promise<unknown> {
    return this.server.call(...command.split(' '));
  }

  /** Opens a worker that only takes a job when asked. */
  openWorker(options: Partial<WorkerOptions> = {}, handler?: Handler): Worker {
    const processor = async (job: Job): Promise<unknown> => {
      const result = await this.records.track(job, async () => handler?.(job, 'token'));
      this.#runs.push({ job, time: new Date().toISOString().slice(11, 16) });
      return result;
    };
    const worker = new Worker('mail', processor, { ...this.options, autorun: false, ...options });
    return closeAfterTest(worker.on('error', ({ message }) => this.#errors.push(message)));
  }

  /** Runs every job that is ready, and returns their names in order. */
  async run(handler?: Handler, options?: Partial<WorkerOptions>): Promise<string[]> {
    return runReadyJobs(this.openWorker(options, handler));
  }

  /** Runs every job that is ready, and makes the named ones throw. */
  async fail(...names: string[]): Promise<void> {
    await this.run(({ name }) => {
      if (names.includes(name)) throw new Error('declined');
    });
  }

  /** Runs each remaining job at its due time, up to 03:00, and reports every run since the start. */
  async finish(): Promise<Outcome> {
    const worker = this.openWorker();
    for (let now = Date.now(); now <= at('03:00');) {
      vi.setSystemTime(now);
      await runReadyJobs(worker);
      const [, score = Infinity] = (await this.redis(
        `ZRANGE ${this.queue.toKey('delayed')} 0 0 WITHSCORES`,
      )) as string[];
      const due = Math.floor(Number(score) / 4096);
      if (due <= now) throw new Error('The worker left a job that is due');
      now = due;
    }
    const [plain, scheduler, flow]: [string[], string[], string[]] = [[], [], []];
    for (const { job, time } of this.#runs) {
      const damage = job.name && job.data.for === job.name ? '' : ` ${JSON.stringify(job.data)}`;
      if (!job.repeatJobKey) (UNDISTURBED.flow.includes(job.name) ? flow : plain).push(job.name + damage);
      else scheduler.push(time + (damage || (job.opts.attempts === TEMPLATE.opts.attempts ? '' : ' without options')));
    }
    const unfinished = await this.queue.getRanges(
      ['failed', 'waiting-children', 'active', 'waiting', 'prioritized'],
      0,
      -1,
    );
    return { plain: plain.toSorted(), scheduler, flow, unfinished: unfinished.toSorted(), errors: this.#errors };
  }
}

export const takeJob = (worker: Worker): Promise<Job | undefined> => worker.getNextJob('token', { block: false });

async function runReadyJobs(worker: Worker): Promise<string[]> {
  const names = [];
  for (let job = await takeJob(worker); job; job = await takeJob(worker)) {
    names.push(job.name);
    await worker.processJob(job, 'token', () => false);
  }
  return names;
}
