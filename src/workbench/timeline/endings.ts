/** How a run's jobs ended. */
import { grouped } from '#engine/redis/index.ts';
import { decodeWrite, type JobRecord, type Run } from '#engine/runtime/index.ts';
import { quantity } from '#lib/words.ts';
import { rollups } from 'd3-array';
import { LOOKS } from './format.ts';
import { isFinished } from './layout.ts';

export interface ShownRun extends Run {
  /** Set for a lesson's example, which cleans up with `obliterate()` outside the lines that the lesson shows. */
  readonly isExample?: boolean | undefined;
}

export const BY_CLEAN_UP = 'by the example’s clean-up';

/**
 * Whether an example's `obliterate()` removed the job. That call writes to the queue's `meta` key just before it removes
 * the jobs, to pause the queue, and deletes the key just after.
 */
export function isCleanedUp({ result, isExample }: ShownRun, { queue, removedAt, writes }: JobRecord): boolean {
  if (!isExample || removedAt === undefined) return false;
  for (const write of result.record.writes.slice(writes.at(-1))) {
    const { words } = decodeWrite(write);
    if (words.includes(`${queue}:meta`)) return words[0] === 'DEL';
  }
  return false;
}

/** Counts the jobs by their last state, as in “3 jobs: 2 completed, 1 failed”. */
export function describeEndings(run: ShownRun): string {
  const { jobs } = run.result.record;
  if (jobs.length === 0) return 'Timeline';
  const endings = rollups(
    jobs,
    (group) => group.length,
    (job) => describeEnding(run, job),
  );
  const total = quantity(jobs.length, 'job');
  return endings.length === 1
    ? `${total} ${endings[0]![0]}`
    : `${total}: ${endings.map(([label, count]) => `${grouped(count)} ${label}`).join(', ')}`;
}

function describeEnding(run: ShownRun, job: JobRecord): string {
  const span = job.spans.at(-1)!;
  if (span.to === undefined || isFinished(span)) return LOOKS[span.state].label;
  return isCleanedUp(run, job) ? `removed ${BY_CLEAN_UP}` : 'removed';
}
