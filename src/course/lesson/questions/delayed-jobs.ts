import type { Words } from '../quiz/question.ts';
import type { Random } from './random.ts';

/** Ids that the delayed-queue figures don't use, so that a question never contradicts the figure beside it. */
export const TASK_IDS = [
  'archive',
  'cleanup',
  'crawl',
  'encode',
  'notify',
  'publish',
  'reindex',
  'renew',
  'sync',
  'upload',
] as const;

interface DelayedJob {
  readonly id: string;
  /** In seconds. */
  readonly due: number;
}

/** Jobs with distinct due times, earliest first. */
export function delayedJobs(count: number, { between, some }: Random): DelayedJob[] {
  let due = 0;
  return some(count, TASK_IDS).map((id) => ({ id, due: (due += between(5, 90)) }));
}

/** A moment from the time of one job up to just before the time of the next; every second one is exactly a job's own. */
export function momentBetween(job: DelayedJob, next: DelayedJob, { between }: Random): number {
  return between(0, 1) === 0 ? job.due : between(job.due, next.due - 1);
}

/** The commands that add jobs, in the order given. */
export function addDelayed(jobs: readonly DelayedJob[]): Words[] {
  return jobs.map(({ id, due }) => ['ZADD', 'delayed', due, id]);
}
