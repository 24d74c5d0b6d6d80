import { MAIL } from '#emq/keys.ts';
import { takeJob } from '#emq/steps/attempt.ts';
import { sweep } from '#emq/steps/promote.ts';
import { OPENS } from '#figures/shared/data/jobs.ts';
import { list } from '#ui/words.ts';
import type { QuestionMaker } from '../quiz/question.ts';
import { delayJob, prioritizeJob } from './jobs.ts';
import { TASK_IDS } from './delayed-jobs.ts';
import { randomOf } from './random.ts';

/** Which job a worker gets from a script that sweeps first. */
export const nextAfterSweep: QuestionMaker = (seed) => {
  const { between, some, shuffled } = randomOf(seed);
  const [standing, plain, urgent, late] = some(4, TASK_IDS) as [string, string, string, string];
  const tier = between(2, 4);
  // The plain job is due in half of the questions only; the late one never, though it would be the first of all.
  const delayed = [
    { id: plain, priority: 0, in: seed % 2 === 0 ? 0 : between(1, 900) },
    { id: urgent, priority: between(1, 5), in: -between(1, 900) },
    { id: late, priority: 0, in: between(1, 900) },
  ];
  const named = (jobs: typeof delayed): string => list(jobs.map(({ id }) => `\`${id}\``));
  const due = delayed.filter((job) => job.in <= 0);
  return {
    kind: 'pick',
    prompt: `\`${standing}\` is ready to run with priority ${tier}. Of the three delayed jobs, only ${named(due)} ${due.length === 1 ? 'is' : 'are'} due. When a BullMQ worker asks for a job, which one does it get? Priority 0 means no priority.`,
    given: [
      ...prioritizeJob({ id: standing, tier, arrival: 1 }),
      ...shuffled(delayed).flatMap((job) => delayJob({ ...job, due: OPENS + job.in })),
    ],
    options: shuffled([standing, plain, urgent, late]),
    answer(send) {
      sweep(send, MAIL, OPENS);
      return [takeJob(send, MAIL)!.id];
    },
    why: 'The script promotes the due jobs first. It then takes a job from `wait`, which holds the jobs without a priority. If `wait` is empty, the lowest priority number wins, and a tie goes to the job that was ready first.',
  };
};
