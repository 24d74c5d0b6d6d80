import type { Send } from '#redis/index.ts';
import { MAIL } from '#emq/keys.ts';
import { promote, promoteAll } from '#emq/steps/promote.ts';
import { OPENS } from '#figures/shared/data/jobs.ts';
import type { QuestionMaker } from '../quiz/question.ts';
import { TASK_IDS } from './delayed-jobs.ts';
import { randomOf } from './random.ts';
import { delayJob } from './jobs.ts';

/** Where a delayed job stands after one of the calls that promote. */
export const promotedWhere: QuestionMaker = (seed) => {
  const { between, some, shuffled } = randomOf(seed);
  const [id, other] = some(2, TASK_IDS) as [string, string];
  const priority = between(0, 2) === 0 ? 0 : between(1, 4);
  const calls: readonly (readonly [said: string, run: (send: Send) => void])[] = [
    [`\`job.promote()\` on \`${id}\``, (send) => promote(send, MAIL, id)],
    [`\`job.promote()\` on \`${other}\``, (send) => promote(send, MAIL, other)],
    ['`queue.promoteJobs()`', (send) => promoteAll(send, MAIL)],
  ];
  const [said, run] = calls[seed % calls.length]!;
  const described = priority === 0 ? 'no priority' : `priority ${priority}`;
  return {
    kind: 'pick',
    prompt: `Two delayed jobs aren’t due yet, and \`${id}\` has ${described}. Where is \`${id}\` after you call ${said}?`,
    given: shuffled([
      [id, priority],
      [other, between(0, 2)],
    ] as const).flatMap(([job, its]) => delayJob({ id: job, priority: its, due: OPENS + between(1000, 90_000) })),
    options: [MAIL.delayed, MAIL.wait, MAIL.prioritized],
    answer(send) {
      run(send);
      if (send('ZSCORE', MAIL.delayed, id) !== null) return [MAIL.delayed];
      return [send('LPOS', MAIL.wait, id) === null ? MAIL.prioritized : MAIL.wait];
    },
    why: '`job.promote()` moves only the job you call it on: to `prioritized` if it has a priority, and to `wait` otherwise. `queue.promoteJobs()` moves every delayed job to `wait`, ignoring priorities.',
  };
};
