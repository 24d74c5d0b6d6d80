import type { Send } from '#engine/redis/index.ts';
import { MAIL, promote, promoteAll } from '#engine/queue/index.ts';
import { OPENS } from '#course/figures/shared/data/jobs.ts';
import type { QuestionMaker } from '../quiz/question.ts';
import { TASK_IDS } from './delayed-jobs.ts';
import { randomOf } from './random.ts';
import { delayJob } from './jobs.ts';

const OTHERS_STAY = 'Promoting one job doesn’t move any other, even one that is due earlier.';

/** Where a delayed job is after `job.promote()` or `queue.promoteJobs()`. */
export const promotedWhere: QuestionMaker = (seed) => {
  const { between, some, shuffled } = randomOf(seed);
  const [id, other] = some(2, TASK_IDS) as [string, string];
  const priority = between(0, 2) === 0 ? 0 : between(1, 4);
  const keepsPriority: Record<string, string> =
    priority === 0
      ? { prioritized: 'Promoting a job doesn’t give it a priority.' }
      : { wait: 'A job keeps its priority when you promote it.' };
  const calls: readonly (readonly [said: string, run: (send: Send) => void, feedback: Record<string, string>])[] = [
    [
      `\`job.promote()\` on \`${id}\``,
      (send) => promote(send, MAIL, id),
      { delayed: '`job.promote()` doesn’t wait for the due time.', ...keepsPriority },
    ],
    [
      `\`job.promote()\` on \`${other}\``,
      (send) => promote(send, MAIL, other),
      { wait: OTHERS_STAY, prioritized: OTHERS_STAY },
    ],
    [
      '`queue.promoteJobs()`',
      (send) => promoteAll(send, MAIL),
      {
        delayed: '`queue.promoteJobs()` moves every delayed job, whether or not it is due.',
        ...keepsPriority,
      },
    ],
  ];
  const [said, run, feedback] = calls[seed % calls.length]!;
  const described = priority === 0 ? 'no priority' : `priority ${priority}`;
  return {
    kind: 'pick',
    prompt: `Two delayed jobs aren’t due yet, and \`${id}\` has ${described}. Where is \`${id}\` after you call ${said}?`,
    given: shuffled([
      [id, priority],
      [other, between(0, 2)],
    ] as const).flatMap(([job, its]) => delayJob({ id: job, priority: its, due: OPENS + between(1000, 90_000) })),
    hidesGiven: true,
    options: ['delayed', 'wait', 'prioritized'],
    feedback,
    answer(send) {
      run(send);
      if (send('ZSCORE', MAIL.delayed, id) !== null) return ['delayed'];
      return [send('LPOS', MAIL.wait, id) === null ? 'prioritized' : 'wait'];
    },
    why: '`job.promote()` moves only the job you call it on, and `queue.promoteJobs()` moves every delayed job, due or not. A promoted job goes to `prioritized` if it has a priority, and to `wait` otherwise.',
  };
};
