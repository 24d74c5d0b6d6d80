import { LIVE_PARTS } from '../../facts/model/pasted-queue.ts';
import type { QueueReplies } from '../../facts/subject.ts';
import { listJobs } from '../../format.ts';
import type { Finding } from '../finding.ts';

/** Reports the hashes of scheduled runs in a queue that has no schedules. */
export function leftoverRuns({ queue }: Pick<QueueReplies, 'queue'>): Finding | undefined {
  if (queue.part('repeat')?.exists !== false) return undefined;
  const ids = queue.scheduledRunIds.filter((id) => !queue.job(id)!.field('finishedOn'));
  if (ids.length === 0) return undefined;
  const mayHaveFinished = (['completed', 'failed'] as const).some((part) => queue.part(part)?.exists !== false);
  const mayBeQueued = LIVE_PARTS.some((part) => queue.part(part)?.exists !== false);
  return {
    severity: mayHaveFinished ? 'note' : 'warning',
    title:
      ids.length > 1
        ? 'Scheduled runs remain although their schedules are gone.'
        : 'A scheduled run remains although its schedule is gone.',
    evidence: [
      `The queue has no \`repeat\` set, which would list its schedules, but it still stores ${listJobs(ids)}.`,
      mayBeQueued && 'A run that is still delayed or waiting can start without its schedule.',
      mayHaveFinished && 'This is normal for a run that has finished, because finished jobs are kept by default.',
    ],
    fix: 'Load the job with `queue.getJob(id)` and call `job.getState()` to see whether it is still due to run.',
    lesson: '/field-notes/schedule-wont-go-away/',
  };
}
