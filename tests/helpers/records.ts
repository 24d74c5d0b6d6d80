/** What an application's database knows about its jobs. It doesn't know which of them Redis has lost. */
import type { FlowJob, FlowProducer, Job, JobNode, JobsOptions, Queue, RepeatOptions } from 'bullmq';

export interface JobRecord {
  id: string;
  /** Unique, so it identifies the job. */
  readonly name: string;
  readonly data: unknown;
  readonly opts: JobsOptions;
  /** In Unix ms. */
  dueAt: number;
}

export interface FlowNode extends Pick<JobRecord, 'id' | 'name'> {
  readonly children: readonly FlowNode[];
}

export interface FlowRecord {
  top: FlowNode;
  /** Adds the whole flow again, and returns its new ids. */
  readonly addAgain: () => Promise<FlowNode>;
}

export type SchedulerSettings = Parameters<Queue['upsertJobScheduler']>;

export const isThrottled = ({ deduplication }: JobsOptions): boolean => !!deduplication?.ttl && !deduplication.replace;

const toNode = ({ job, children = [] }: JobNode): FlowNode => ({
  id: job.id!,
  name: job.name,
  children: children.map(toNode),
});

export class Records {
  readonly jobs: JobRecord[] = [];
  readonly flows: FlowRecord[] = [];
  /** The arguments with which the application's code declares each scheduler, by id. */
  readonly schedulers = new Map<string, SchedulerSettings>();
  /** The options that the application's code uses with each deduplication id, even if no such job was recorded. */
  readonly deduplications = new Map<string, JobsOptions>();
  /** The names of the jobs whose work was done, once for each run. */
  readonly done: string[] = [];
  /** The names of the jobs that failed their last attempt. */
  readonly failed = new Set<string>();
  /** The handlers that are still running. */
  readonly running = new Set<Promise<unknown>>();
  /** The names of the deduplicated jobs that another job has made unnecessary. */
  readonly #redundant = new Set<string>();
  /** Maps the id of each run that has started to its scheduler's id. */
  readonly #runs = new Map<string, string>();
  /** Each scheduler's `limit` before anyone lowered it, which is how many times it should run in total. */
  readonly #originalLimits = new Map<string, number>();

  async addJob(queue: Queue, name: string, data: unknown, opts: JobsOptions): Promise<Job> {
    if (opts.deduplication) this.deduplications.set(opts.deduplication.id, opts);
    const job = await queue.add(name, data, opts);
    const earlier = this.updatesOf(opts);
    if (opts.deduplication?.replace) for (const update of earlier) this.#redundant.add(update.name);
    if (isThrottled(opts) && earlier.some(({ id }) => id === job.id)) this.#redundant.add(name);
    this.jobs.push({ id: job.id!, name, data, opts, dueAt: job.timestamp + (opts.delay ?? 0) });
    return job;
  }

  async addFlow(producer: FlowProducer, flow: FlowJob): Promise<void> {
    const addAgain = async (): Promise<FlowNode> => toNode(await producer.add(flow));
    this.flows.push({ top: await addAgain(), addAgain });
  }

  async addScheduler(queue: Queue, ...settings: SchedulerSettings): Promise<void> {
    const [id, { limit = Infinity }] = settings;
    this.schedulers.set(id, settings);
    this.#originalLimits.set(id, limit);
    await queue.upsertJobScheduler(...settings);
  }

  /** Changes a scheduler's options in the application's code, but not in Redis. */
  editSchedule(id: string, changes: RepeatOptions): void {
    const [, schedule, template] = this.schedulers.get(id)!;
    this.schedulers.set(id, [id, { ...schedule, ...changes }, template]);
  }

  /** Runs a job's handler, and records how it ended. */
  async track<T>({ id, name, attemptsMade, opts, repeatJobKey }: Job, handler: () => Promise<T>): Promise<T> {
    if (repeatJobKey) this.#runs.set(id!, repeatJobKey);
    // Without a `ttl`, the handler loads the current data, so it does the work of every update so far.
    const updates = opts.deduplication?.ttl ? [] : this.updatesOf(opts);
    const work = handler();
    this.running.add(work);
    try {
      const result = await work;
      if (name) this.done.push(name);
      for (const update of updates) this.#redundant.add(update.name);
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

  /** Lists the jobs that have the same deduplication id as these options, oldest first. */
  updatesOf({ deduplication }: JobsOptions): JobRecord[] {
    return deduplication ? this.jobs.filter(({ opts }) => opts.deduplication?.id === deduplication.id) : [];
  }

  /** Lists the due times of a scheduler's runs so far, in Unix ms, oldest first. */
  dueTimesOf(schedulerId: string): number[] {
    return [...this.#runs].filter(([, key]) => key === schedulerId).map(([id]) => Number(id.split(':').at(-1)));
  }

  /** Counts a scheduler's runs that have yet to start. Returns `Infinity` if it has no `limit`. */
  countRunsLeft(schedulerId: string): number {
    return this.#originalLimits.get(schedulerId)! - this.dueTimesOf(schedulerId).length;
  }

  needsToRun(name: string): boolean {
    return !this.done.includes(name) && !this.failed.has(name) && !this.#redundant.has(name);
  }
}
