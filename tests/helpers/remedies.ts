/** The remedies that the field notes give in prose, step by step. Change a function whenever its note changes. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Job, Queue, RepeatOptions } from 'bullmq';
import {
  isThrottled,
  type FlowNode,
  type FlowRecord,
  type JobRecord,
  type Records,
  type SchedulerSettings,
} from './records.ts';

/** “Retry a job in a flow” in `failed-jobs.mdx`. Returns whether the job passed both checks and was retried. */
export async function retryIfReady(job: Job, parentQueue: Queue): Promise<boolean> {
  const { failed, unprocessed } = await job.getDependenciesCount();
  if (failed !== 0 || unprocessed !== 0) return false;
  if (job.opts.ignoreDependencyOnFailure || job.opts.continueParentOnFailure) {
    const state = await parentQueue.getJobState(job.parent!.id!);
    if (!['completed', 'failed', 'unknown'].includes(state)) return false;
  }
  await job.retry();
  return true;
}

/**
 * “Recreate a scheduler” in `zrem-kills-schedule.mdx`. For a schedule with a `limit`, call it through
 * {@link recreateWithinLimit}.
 * @param changes new options for the schedule
 */
export async function recreateScheduler(
  queue: Queue,
  id: string,
  changes: RepeatOptions = {},
  destination = queue,
): Promise<void> {
  const { name, template, next, pattern, tz, every, startDate, limit } = (await queue.getJobScheduler(id))!;
  const times = every ? { every, startDate: firstFutureTime(next!, every) } : { pattern, tz, startDate };
  const schedule = { ...times, limit, ...changes } as RepeatOptions;
  await removeSchedulerAndNextRun(queue, id, next);
  await destination.upsertJobScheduler(id, schedule, { name, ...template });
}

/**
 * Recreates a scheduler that hasn't finished, and lowers any `limit` to the runs that are left, in Redis and then in the
 * code.
 */
export async function recreateWithinLimit(
  records: Records,
  id: string,
  recreate: (changes: RepeatOptions) => Promise<void>,
): Promise<void> {
  const limit = records.countRunsLeft(id);
  if (limit <= 0) return;
  const changes = limit === Infinity ? {} : { limit };
  await recreate(changes);
  records.editSchedule(id, changes);
}

/** Removes a scheduler and its next run, as in “Recreate a scheduler”. An evicted scheduler may have no `next`. */
async function removeSchedulerAndNextRun(queue: Queue, id: string, next: number | undefined): Promise<void> {
  await queue.removeJobScheduler(id);
  if (next) await queue.remove(`repeat:${id}:${next}`);
}

function firstFutureTime(start: number, every: number): number {
  let time = start;
  while (time <= Date.now()) time += every;
  return time;
}

/**
 * “Cancel the flow” in `stuck-parent.mdx`, for a flow in one queue.
 * @param ids the flow's ids, starting with its top job
 * @param remove defaults to removing the top job
 */
export async function cancelFlow(
  queue: Queue,
  ids: readonly string[],
  remove = (): Promise<unknown> => queue.remove(ids[0]!),
): Promise<void> {
  await queue.pause();
  while ((await queue.getActive()).some((job) => ids.includes(job?.id ?? ''))) await sleep(10);
  await remove();
  await queue.resume();
}

/**
 * “Restore lost jobs” in `jobs-vanish.mdx`, which `lost-jobs.slow.test.ts` tests. It goes through every record, because
 * a reader doesn't know which jobs were lost.
 */
export async function restoreLostJobs(queue: Queue, records: Records, { isAfterFailover = false } = {}): Promise<void> {
  await Promise.allSettled(records.running);
  for (const job of records.jobs.filter(({ name, opts }) => !opts.deduplication && !records.done.includes(name)))
    if (await isMissing(queue, records, job)) await restoreJob(queue, records, job, isAfterFailover);
  for (const [key, opts] of records.deduplications)
    if (!isAfterFailover && !isThrottled(opts)) await removeDeadKey(queue, records, key);
  for (const job of records.jobs.filter(({ opts }) => opts.deduplication))
    if ((await isMissing(queue, records, job)) && records.needsToRun(job.name))
      await restoreDeduplicatedJob(queue, job);
  for (const settings of records.schedulers.values()) await restoreScheduler(queue, records, settings);
  for (const flow of records.flows) if (await isBroken(queue, records, flow.top)) await replaceFlow(queue, flow);
}

type Identity = Pick<JobRecord, 'id' | 'name'>;

async function isMissing(queue: Queue, records: Records, { id, name }: Identity): Promise<boolean> {
  if ((await queue.getJob(id))?.name !== name) return true;
  const state = await queue.getJobState(id);
  return state === 'unknown' || (state === 'completed' && !records.done.includes(name));
}

/** Whether another job has this job's id. An empty job with no name is only a leftover. */
async function isIdTaken(queue: Queue, { id, name }: Identity): Promise<boolean> {
  const stored = await queue.getJob(id);
  return !!stored?.name && stored.name !== name;
}

/** The four numbered steps. */
async function restoreJob(queue: Queue, records: Records, job: JobRecord, isAfterFailover: boolean): Promise<void> {
  if (!isAfterFailover) while (!(await isIdTaken(queue, job)) && (await queue.remove(job.id)) === 0) await sleep(10);

  if (!records.needsToRun(job.name)) return;

  const jobId = job.opts.jobId ?? `restored-${job.name}`;
  await queue.add(job.name, job.data, { ...job.opts, jobId, delay: Math.max(0, job.dueAt - Date.now()) });

  job.id = jobId;
}

/** Removes a deduplication key if the job that it names is missing. */
async function removeDeadKey(queue: Queue, records: Records, key: string): Promise<void> {
  const id = await queue.getDeduplicationJobId(key);
  if (!id) return;
  // The records may not have this job, so its deduplication id has to identify it.
  const job = await queue.getJob(id);
  if (job?.deduplicationId !== key || (await isMissing(queue, records, { id, name: job.name })))
    await queue.removeDeduplicationKey(key);
}

/** Adds a deduplicated job as the application would, with a new job id. */
async function restoreDeduplicatedJob(queue: Queue, job: JobRecord): Promise<void> {
  const { jobId: _, ...opts } = job.opts;
  if (isThrottled(opts)) delete opts.deduplication;
  job.id = (await queue.add(job.name, job.data, opts)).id!;
}

/** Follows “Recreate a scheduler” with the settings in the reader's code, if the scheduler or its run is missing. */
async function restoreScheduler(
  queue: Queue,
  records: Records,
  [id, original, template]: SchedulerSettings,
): Promise<void> {
  const next = (await queue.getJobScheduler(id))?.next;
  const run = { id: `repeat:${id}:${next}`, name: template?.name ?? id };
  if (next && !(await isMissing(queue, records, run))) return;

  const { immediately: _, ...schedule } = original;
  const usualTime = next ?? records.dueTimesOf(id).at(-1);
  if (schedule.every && usualTime) schedule.startDate = firstFutureTime(usualTime, schedule.every);
  await recreateWithinLimit(records, id, async (changes) => {
    await removeSchedulerAndNextRun(queue, id, next);
    await queue.upsertJobScheduler(id, { ...schedule, ...changes }, template);
  });
}

const parentsFirst = (node: FlowNode): FlowNode[] => [node, ...node.children.flatMap(parentsFirst)];

/** Whether a missing job of the flow still needs to run, or a parent is waiting for nothing. */
async function isBroken(queue: Queue, records: Records, top: FlowNode): Promise<boolean> {
  const isOver = async (job: FlowNode): Promise<boolean> =>
    (await isMissing(queue, records, job)) || (await queue.getJobState(job.id)) === 'completed';
  for (const job of parentsFirst(top)) {
    if (await isMissing(queue, records, job)) {
      if (records.needsToRun(job.name)) return true;
      continue;
    }
    // The children are read first, because the last one releases its parent as it completes.
    const hasNoPendingChild = (await Promise.all(job.children.map(isOver))).every(Boolean);
    if (hasNoPendingChild && (await queue.getJobState(job.id)) === 'waiting-children') return true;
  }
  return false;
}

async function replaceFlow(queue: Queue, flow: FlowRecord): Promise<void> {
  const jobs = parentsFirst(flow.top);
  const ids = jobs.map(({ id }) => id);
  await cancelFlow(queue, ids, async () => {
    for (const job of jobs) if (!(await isIdTaken(queue, job))) await queue.remove(job.id);
  });
  flow.top = await flow.addAgain();
}

const PAGE_SIZE = 100;

/** “Delete many delayed jobs” in `busy.mdx`, for a reader who wants none of the jobs that `getter` lists. */
export async function deleteListedJobs(
  queue: Queue,
  getter: 'getDelayed' | 'getWaiting' | 'getPrioritized',
): Promise<void> {
  const ids: string[] = [];
  for (let start = 0; ; start += PAGE_SIZE) {
    const page = await queue[getter](start, start + PAGE_SIZE - 1);
    if (page.length === 0) break;
    ids.push(...page.filter((job) => !job.repeatJobKey && !job.parentKey).map((job) => job.id!));
  }
  for (const id of ids) await queue.remove(id);
  if (ids.length > 0) await deleteListedJobs(queue, getter);
}

/** Clearing the backlog in `skip-late-job.mdx`. */
export async function removeExpiredJobs(
  queue: Queue,
  isExpired: (job: Job) => boolean | Promise<boolean>,
): Promise<void> {
  for (const job of await queue.getJobs(['waiting', 'prioritized'])) {
    const children = Object.values(await job.getDependenciesCount());
    if (job.repeatJobKey || job.parentKey || children.some((count) => count > 0)) continue;
    if (await isExpired(job)) await queue.remove(job.id!);
  }
}
