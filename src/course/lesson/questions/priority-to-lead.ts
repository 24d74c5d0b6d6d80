import type { QuestionMaker } from '../quiz/question.ts';
import { elements } from './elements.ts';
import { smallScore } from './small-score.ts';
import { PRIORITY_JOB_IDS } from './priority-job-ids.ts';
import { randomOf } from './random.ts';

const POSITIONS = ['first', 'second', 'third', 'last'] as const;

/** Which priority gives a new job a certain position, given that it lines up behind jobs with the same priority. */
export const priorityToLead: QuestionMaker = (seed) => {
  const { between, some, shuffled } = randomOf(seed);
  const [mine, ...others] = some(4, PRIORITY_JOB_IDS) as [string, ...string[]];
  const lowest = between(2, 6);
  const waiting = shuffled(others.map((id, index) => ({ id, priority: lowest + index })));
  const rank = seed % 3;
  // One option for each position.
  const options = POSITIONS.map((_, index) => String(lowest - 1 + index));
  const [a, b, c] = waiting.map(({ id, priority }) => `\`${id}\` with priority ${priority}`);
  return {
    kind: 'pick',
    prompt: `Three jobs are waiting: ${a}, ${b} and ${c}. Which priority would make a new job, \`${mine}\`, run ${POSITIONS[rank]}?`,
    given: waiting.map(({ id, priority }, index) => ['ZADD', 'jobs', smallScore(priority, index + 1), id]),
    hidesGiven: true,
    options,
    feedback: Object.fromEntries(
      options
        .map((priority, index) => {
          const place = index === 0 ? 'ahead of all three jobs' : `behind \`${others[index - 1]}\``;
          return [priority, `With priority ${priority}, \`${mine}\` would run ${POSITIONS[index]}, ${place}.`] as const;
        })
        .toSpliced(rank, 1),
    ),
    answer(send) {
      const givesPosition = (priority: string): boolean => {
        send('ZADD', 'jobs', smallScore(Number(priority), waiting.length + 1), mine);
        return elements(send('ZRANGE', 'jobs', 0, -1))[rank] === mine;
      };
      return [options.find(givesPosition)!];
    },
    why: 'Lower numbers run first, and a new job lines up behind older jobs with the same priority.',
  };
};
