/** What an application's database knows about its jobs. It doesn't know which of them Redis has lost. */
import type { FlowJob, FlowProducer, Job, JobNode, JobsOptions, Queue } from 'bullmq';

export interface JobRecord {
  id: string;
  /** Unique, so it identifies the job. */
  readonly name: string;
  readonly data: unknown;
  readonly opts: JobsOptions;
  /** In Unix ms. */
  dueAt: number;
  /** Whether deduplication dropped the job. */
  readonly isDropped: boolean;
}

export interface FlowNode extends Pick<JobRecord, 'id' | 'name'> {
  readonly children: readonly FlowNode[];
}

export interface FlowRecord {
  top: FlowNode;
  /** Adds the whole flow again, and returns its new ids. */
  readonly addAgain: () => Promise<FlowNode>;
}

const toNode = ({ job, children = [] }: JobNode): FlowNode => ({
  id: job.id!,
  name: job.name,
  children: children.map(toNode),
});

export class Records {
  readonly jobs: JobRecord[] = [];
  readonly flows: FlowRecord[] = [];
  /** The code that declares each scheduler, by id. */
  readonly schedulers = new Map<string, () => Promise<Job>>();
  /** The names of the jobs whose work was done, once for each run. */
  readonly done: string[] = [];
  /** The names of the jobs that failed their last attempt. */
  readonly failed = new Set<string>();
  /** The handlers that are still running. */
  readonly running = new Set<Promise<unknown>>();

  async addJob(queue: Queue, name: string, data: unknown, opts: JobsOptions): Promise<Job> {
    const job = await queue.add(name, data, opts);
    const key = opts.deduplication?.id;
    const isDropped =
      !!key && this.jobs.some((earlier) => earlier.id === job.id && earlier.opts.deduplication?.id === key);
    this.jobs.push({ id: job.id!, name, data, opts, dueAt: job.timestamp + (opts.delay ?? 0), isDropped });
    return job;
  }

  async addFlow(producer: FlowProducer, flow: FlowJob): Promise<void> {
    const addAgain = async (): Promise<FlowNode> => toNode(await producer.add(flow));
    this.flows.push({ top: await addAgain(), addAgain });
  }

  async addScheduler(queue: Queue, ...args: Parameters<Queue['upsertJobScheduler']>): Promise<void> {
    const declare = (): Promise<Job> => queue.upsertJobScheduler(...args);
    this.schedulers.set(args[0], declare);
    await declare();
  }

  /** Runs a job's handler, and records how it ended. */
  async track<T>({ name, attemptsMade, opts }: Job, handler: () => Promise<T>): Promise<T> {
    const work = handler();
    this.running.add(work);
    try {
      const result = await work;
      if (name) this.done.push(name);
      return result;
    } catch (error) {
      if (attemptsMade + 1 >= (opts.attempts ?? 0)) this.failed.add(name);
      throw error;
    } finally {
      this.running.delete(work);
    }
  }

  job(name: string): JobRecord {
    return this.jobs.find((job) => job.name === name)!;
  }

  needsToRun(name: string): boolean {
    return !this.done.includes(name) && !this.failed.has(name);
  }
}
