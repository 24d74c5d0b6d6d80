import { SCORES_PER_MS } from '#emq/scores.ts';
import { OPENS } from '#figures/shared/data/jobs.ts';
import type { QuestionMaker, Words } from '../quiz/question.ts';
import { TASK_IDS } from './delayed-jobs.ts';
import { randomOf } from './random.ts';
import { elements } from './elements.ts';

/** Whose time the marker carries after several delayed adds. */
export const markerTime: QuestionMaker = (seed) => {
  const { between, some, shuffled } = randomOf(seed);
  const ids = some(4, TASK_IDS);
  let due = OPENS;
  const added = shuffled(ids.map((id) => ({ id, due: (due += between(500, 90_000)) })));
  return {
    kind: 'pick',
    prompt:
      'Whenever you add a delayed job, BullMQ writes a wake-up time to the queue’s marker. After these four jobs are added, which job’s due time does the marker hold?',
    given: added.map((job): Words => ['ZADD', 'delayed', job.due * SCORES_PER_MS, job.id]),
    options: added.map(({ id }) => id),
    answer: (send) => elements(send('ZRANGE', 'delayed', 0, 0, 'WITHSCORES')).slice(0, 1),
    why: 'The marker gets the due time of the job with the smallest score, which isn’t always the job that was just added.',
  };
};
