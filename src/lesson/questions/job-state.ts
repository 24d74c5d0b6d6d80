import { MAIL } from '#emq/keys.ts';
import { addDelayed, enqueue } from '#emq/steps/add.ts';
import { findJob } from '#figures/job-lifecycle/job-states.ts';
import { OPENS } from '#figures/shared/data/jobs.ts';
import type { QuestionMaker } from '../quiz/question.ts';
import { JOB_IDS } from './jobs.ts';
import { randomOf } from './random.ts';

/** Which key a new job starts in, given its options. */
export const jobState: QuestionMaker = (seed) => {
  const { between, some } = randomOf(seed);
  const id = some(1, JOB_IDS)[0]!;
  const delay = seed % 2 === 1 ? between(2, 9) * 1000 : 0;
  const priority = [1, 2].includes(seed % 4) ? between(1, 5) : 0;
  const options = [priority && `priority: ${priority}`, delay && `delay: ${delay}`].filter(Boolean).join(', ');
  return {
    kind: 'pick',
    prompt: `You call \`queue.add('${id}', data${options && `, { ${options} }`})\`. Which key does the job go to first?`,
    given: [],
    options: ['wait', 'prioritized', 'delayed', 'active'],
    answer(send) {
      if (delay > 0) addDelayed(send, MAIL, { id, due: OPENS + delay });
      else enqueue(send, MAIL, { id, tier: priority });
      return [findJob(send, id)!];
    },
    why:
      delay > 0
        ? 'A job with a delay always starts in `delayed`, and a priority only matters once the job is due.'
        : 'A job without a delay is ready to run, so it goes to `prioritized` if it has a priority and to `wait` if it doesn’t.',
  };
};
