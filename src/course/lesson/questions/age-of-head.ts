import { MAIL } from '#engine/queue/index.ts';
import type { QuestionMaker } from '../quiz/question.ts';
import { elements } from './elements.ts';
import { JOB_IDS, prioritizeJob } from './jobs.ts';
import { randomOf } from './random.ts';

/** The age that a check reports if it reads only the head of the prioritized set. */
export const ageOfHead: QuestionMaker = (seed) => {
  const { between, some, shuffled } = randomOf(seed);
  const ages = [between(40, 90), between(6, 9), between(2, 5)];
  const tiers = [between(5, 9), between(1, 2), between(1, 2)];
  const jobs = some(3, JOB_IDS).map((id, index) => ({
    id,
    tier: tiers[index]!,
    arrival: index + 1,
    age: ages[index]!,
  }));
  const [a, b, c] = shuffled(jobs).map(({ id, tier, age }) => `\`${id}\` (priority ${tier}, ${age} minutes old)`);
  return {
    kind: 'number',
    label: 'Minutes',
    prompt: `Three BullMQ jobs are waiting: ${a}, ${b} and ${c}. A health check reads only the first member of \`prioritized\`. What age does it report?`,
    given: jobs.flatMap(prioritizeJob),
    hidesGiven: true,
    answer(send) {
      const [head] = elements(send('ZRANGE', MAIL.prioritized, 0, 0));
      return [String(jobs.find(({ id }) => id === head)!.age)];
    },
    why: `The set is sorted by priority and then by arrival, so the check misses \`${jobs[0]!.id}\`, which has waited the longest.`,
  };
};
