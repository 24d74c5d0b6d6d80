import { MAIL } from '#emq/keys.ts';
import { prioritizedScore } from '#emq/scores.ts';
import type { QuestionMaker } from '../quiz/question.ts';
import { PRIORITY_JOB_IDS } from './priority-job-ids.ts';
import { randomOf } from './random.ts';
import { elements } from './elements.ts';
import { prioritizeJob } from './jobs.ts';

/** Which of three jobs of one tier is popped first, with the arrival counter in the score or without it. */
export const counterOnOff: QuestionMaker = (seed) => {
  const { between, some } = randomOf(seed);
  const counted = seed % 2 === 0;
  const tier = between(1, 5);
  const [alpha, mid, zeta] = some(3, PRIORITY_JOB_IDS).toSorted();
  // Arrival order and the order of the ids begin with different jobs.
  const arrived = [zeta!, alpha!, mid!];
  return {
    kind: 'pick',
    prompt: `You add \`${arrived[0]}\`, then \`${arrived[1]}\`, then \`${arrived[2]}\`, all with priority ${tier}. Their scores ${counted ? 'include an arrival number' : 'are based on priority alone'}. Which job does \`ZPOPMIN\` return?`,
    given: arrived.flatMap((id, index) =>
      counted
        ? prioritizeJob({ id, tier, arrival: index + 1 })
        : [['ZADD', MAIL.prioritized, prioritizedScore(tier, 0), id]],
    ),
    options: arrived,
    answer: (send) => elements(send('ZPOPMIN', MAIL.prioritized)).slice(0, 1),
    why: counted
      ? 'The first job you added has the lowest arrival number, so it has the lowest score.'
      : 'The scores are equal, so Redis sorts the jobs by name, no matter which was added first.',
  };
};
