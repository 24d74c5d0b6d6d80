/** The remedies that the field notes give in prose, step by step. Change a function whenever its note changes. */
import type { FlowJob, Job, Queue, RepeatOptions } from 'bullmq';

/** “Retry a failed job” in `failed-jobs.mdx`. Returns whether the job passed the check and was retried. */
export async function retryIfReady(job: Job): Promise<boolean> {
  const { failed, unprocessed } = await job.getDependenciesCount();
  if (failed !== 0 || unprocessed !== 0) return false;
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

/** The steps for a flow under “Restore lost jobs” in `jobs-vanish.mdx`. */
export async function replaceFlow(queue: Queue, flow: FlowJob, addAgain: () => Promise<unknown>): Promise<void> {
  for (const id of idsFromTop(flow)) await queue.remove(id);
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
