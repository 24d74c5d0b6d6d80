import type { QueueSetup } from '#course/figures/script/walkthrough.ts';
import { OPENS } from '#course/figures/shared/data/jobs.ts';
import { DELAYED, RANKED, WAITING } from '#course/figures/shared/scenarios/delayed-jobs.ts';

/** Adds the jobs that the promotion figures share. */
export function addPromotionJobs({ queue }: QueueSetup): void {
  queue.add('send', {}, { jobId: WAITING });
  queue.add('send', {}, { jobId: RANKED.id, priority: RANKED.tier });
  for (const { id, priority, lifo, due } of DELAYED)
    queue.add('send', {}, { jobId: id, priority, lifo, delay: due - OPENS });
}
