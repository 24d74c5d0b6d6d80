/** The steps in `stop-after-an-upgrade.mdx` and `older-versions.mdx`. Change a function whenever its note changes. */
import type Bull from 'bull-4';
import type { Job, JobType, Queue as Queue5, RepeatOptions } from 'bullmq-5';
import type { Queue } from 'bullmq';
import { least } from 'd3-array';

/** How the reader spends the time between calls. By default, none passes. */
export interface Reader {
  /** Called after the step with this number. In BullMQ's last step, 4 follows the removal and 5 each listing. */
  readonly pause?: (step: number) => Promise<unknown>;
  /** Called when the note says to let a job run or finish. */
  readonly wait?: () => Promise<unknown>;
  /** Whether the reader still wants a schedule. Defaults to wanting all of them. */
  readonly isWanted?: (repeat: OldRepeat) => boolean;
}

type OldRepeat = RepeatOptions & { readonly cron?: string };

/** What the old code passed to `queue.add()`. Only `repeat` is needed on version 5, while there is a pending job. */
interface OldCode {
  readonly name?: string;
  readonly data?: object;
  readonly opts?: object;
  readonly repeat: OldRepeat;
  /** What the reader knows about a schedule that has stopped: its next run's time, and the runs that are left. */
  readonly remainder?: () => { startDate?: number; limit?: number };
}

const UNFINISHED: JobType[] = ['delayed', 'waiting', 'prioritized', 'active', 'waiting-children'];
const RUN_OPTIONS = ['repeat', 'jobId', 'delay', 'timestamp', 'prevMillis'];

const omit = (object: object, keys: string[]): object =>
  Object.fromEntries(Object.entries(object).filter(([key]) => !keys.includes(key)));
const dueTime = (job: Job): number => job.timestamp + job.delay;
const refuseToWait = () => Promise.reject(new Error('The steps say to wait for a worker'));

const hasEnded = ({ endDate }: OldRepeat): boolean => !!endDate && new Date(endDate).getTime() < Date.now();
const isRecreated = (repeat: OldRepeat, { isWanted = () => true }: Reader): boolean =>
  isWanted(repeat) && !hasEnded(repeat);

function writeSchedule({ cron, utc, ...repeat }: OldRepeat, job: Job | undefined): RepeatOptions {
  const schedule: RepeatOptions = omit(repeat, ['immediately']);
  if (cron) schedule.pattern = cron;
  if (utc) schedule.tz = 'UTC';
  if (job && schedule.limit) schedule.limit = schedule.limit - job.opts.repeat!.count! + 1;
  if (job && schedule.every) schedule.startDate = dueTime(job);
  return schedule;
}

interface Entry {
  readonly key: string;
  /** The id of its replacement. */
  readonly id: string;
  readonly oldCode: OldCode;
}

const isOnVersion6 = (queue: Queue5): boolean => queue.removeRepeatableByKey === undefined;

/** Steps 1 to 3 for BullMQ. */
async function createScheduler(queue: Queue5, entry: Entry, reader: Reader): Promise<void> {
  const { key, id, oldCode } = entry;
  const { pause, wait = refuseToWait } = reader;
  const job = (await queue.getJobs(UNFINISHED)).find((other) => other.repeatJobKey === key && !other.processedOn);
  await pause?.(1);
  const schedule = { ...writeSchedule(oldCode.repeat, job), ...(!job && oldCode.remainder!()) };
  await pause?.(2);
  if (job && dueTime(job) <= Date.now()) {
    await wait();
    return createScheduler(queue, entry, reader);
  }

  const { name, data, opts } = job ?? (oldCode as Required<OldCode>);
  const template = { name, data: isOnVersion6(queue) ? oldCode.data : data, opts: omit(opts, RUN_OPTIONS) };
  if (schedule.limit !== 0) await queue.upsertJobScheduler(id, schedule, template);
  await pause?.(3);
}

/** Replaces or removes an entry, by the route for the queue's version, which is 5 or 6. */
export async function migrateFromBullMQ(queue: Queue5, entry: Entry, reader: Reader = {}): Promise<void> {
  const { key, oldCode } = entry;
  const { pause, wait = refuseToWait } = reader;
  if (isRecreated(oldCode.repeat, reader)) await createScheduler(queue, entry, reader);
  const isOverdue = (job: Job): boolean => job.repeatJobKey === key && !job.processedOn && dueTime(job) <= Date.now();
  while (hasEnded(oldCode.repeat) && (await queue.getJobs(UNFINISHED)).some(isOverdue)) await wait();

  await (isOnVersion6(queue) ? queue.removeJobScheduler(key) : queue.removeRepeatableByKey(key));
  await pause?.(4);
  const isOld = (other: Job): boolean => other.repeatJobKey === key || other.id!.startsWith('repeat::');
  while ((await queue.getJobs(UNFINISHED)).some(isOld)) {
    const pending = (await queue.getDelayed()).find((other) => isOld(other) && !other.processedOn);
    await pause?.(5);
    await (pending ? queue.remove(pending.id!) : wait());
  }
}

/** Moves every schedule from Bull's queue to BullMQ's, starting with the one that is due first. */
export async function migrateFromBull(bull: Bull.Queue, queue: Queue, reader: Reader = {}): Promise<void> {
  const { pause, wait = refuseToWait } = reader;
  if (await bull.isPaused()) throw new Error('The steps need a queue that is running');
  for (let id = 1; ; id++) {
    // Bull's jobs have every field that the steps read, but its types omit `delay`.
    const jobs = (await bull.getJobs(['delayed', 'waiting'])) as unknown as Job[];
    const job = least(
      jobs.filter((other) => other.opts.repeat && !other.processedOn),
      dueTime,
    );
    if (!job) return;
    await pause?.(1);
    if (dueTime(job) <= Date.now()) {
      await wait();
      continue;
    }
    const { name, data, opts } = job;
    const schedule = writeSchedule(omit(opts.repeat!, ['count', 'key', 'jobId']), job);
    if (isRecreated(opts.repeat!, reader))
      await queue.upsertJobScheduler(`migrated-${id}`, schedule, { name, data, opts: omit(opts, RUN_OPTIONS) });
    await pause?.(2);
    await bull.removeRepeatable(name, opts.repeat as Bull.CronRepeatOptions);
  }
}

/** The last check before Bull's worker is stopped. */
export async function isBullFinished(bull: Bull.Queue): Promise<boolean> {
  const jobs = await bull.getJobs(['waiting', 'paused', 'delayed', 'active']);
  return jobs.length === 0;
}

/** The last step of both notes: new code upserts a schedule as it is written there. No run may be overdue. */
export async function deployUpsert(queue: Queue, id: string, { repeat, ...template }: OldCode): Promise<void> {
  await queue.upsertJobScheduler(id, writeSchedule(repeat, undefined), template);
}
