/** The remedies that the field notes give in prose, step by step. Change a function whenever its note changes. */
import { setTimeout as sleep } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import type { FlowJob, Job, JobsOptions, Queue, RepeatOptions } from 'bullmq';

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

/** “Recreate a scheduler” in `zrem-kills-schedule.mdx`. */
export async function recreateScheduler(
  queue: Queue,
  id: string,
  changes: RepeatOptions = {},
  destination = queue,
): Promise<void> {
  const { name, template, next, pattern, tz, every, startDate } = (await queue.getJobScheduler(id))!;
  await queue.removeJobScheduler(id);
  await queue.remove(`repeat:${id}:${next}`);
  const schedule = every ? { every, startDate: firstFutureTime(next!, every) } : { pattern, tz, startDate };
  await destination.upsertJobScheduler(id, { ...schedule, ...changes } as RepeatOptions, { name, ...template });
}

function firstFutureTime(start: number, every: number): number {
  let time = start;
  while (time <= Date.now()) time += every;
  return time;
}

const idsFromTop = ({ opts, children = [] }: FlowJob): string[] => [opts!.jobId!, ...children.flatMap(idsFromTop)];

/**
 * “Cancel the flow” in `stuck-parent.mdx`, for a flow in one queue.
 * @param idsToRemove defaults to the id of the top job
 */
export async function cancelFlow(queue: Queue, flow: FlowJob, idsToRemove = [flow.opts!.jobId!]): Promise<void> {
  const ids = idsFromTop(flow);
  await queue.pause();
  while ((await queue.getActive()).some(({ id }) => ids.includes(id!))) await sleep(10);
  for (const id of idsToRemove) await queue.remove(id);
  await queue.resume();
}

/** The steps for an ordinary job under “Restore lost jobs” in `jobs-vanish.mdx`, from the reader's record of it. */
export async function restoreJob(
  queue: Queue,
  { id, name, data, opts }: { id?: string; name: string; data: unknown; opts: JobsOptions },
  { isAfterFailover = false, isDone = (): boolean => false } = {},
): Promise<void> {
  async function isIdReused(): Promise<boolean> {
    const stored = await queue.getJob(id!);
    return !!stored?.name && !isDeepStrictEqual(stored.data, data);
  }
  if (!isAfterFailover) {
    while (!(await isIdReused()) && (await queue.remove(id!)) === 0) await sleep(10);
    if (opts.deduplication) await queue.removeDeduplicationKey(opts.deduplication.id);
  }
  if (!isDone()) await queue.add(name, data, { ...opts, jobId: opts.jobId ?? `restored-${id}` });
}

/** The steps for a flow under “Restore lost jobs” in `jobs-vanish.mdx`. */
export async function replaceFlow(queue: Queue, flow: FlowJob, addAgain: () => Promise<unknown>): Promise<void> {
  await cancelFlow(queue, flow, idsFromTop(flow));
  await addAgain();
}

const PAGE_SIZE = 100;

/** “Delete many delayed jobs” in `busy.mdx`, for a reader who wants none of them. */
export async function deleteDelayedJobs(queue: Queue): Promise<void> {
  const ids: string[] = [];
  for (let start = 0; ; start += PAGE_SIZE) {
    const page = await queue.getDelayed(start, start + PAGE_SIZE - 1);
    if (page.length === 0) break;
    ids.push(...page.filter((job) => !job.repeatJobKey && !job.parentKey).map((job) => job.id!));
  }
  for (const id of ids) await queue.remove(id);
  if (ids.length > 0) await deleteDelayedJobs(queue);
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
