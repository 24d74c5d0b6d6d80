import { MAIL, prioritizedScore, takeJob } from '#engine/queue/index.ts';
import type { QuestionMaker, Words } from '../quiz/question.ts';
import { PRIORITY_JOB_IDS } from './priority-job-ids.ts';
import { randomOf } from './random.ts';

/** Which job a worker gets when jobs wait both with a priority and without one. */
export const nextActive: QuestionMaker = (seed) => {
  const { between, some, shuffled } = randomOf(seed);
  const ids = some(4, PRIORITY_JOB_IDS);
  // The oldest job is never the answer, and there is always a tie for arrival order to break.
  const priorities = [between(3, 5), ...shuffled(seed % 4 === 0 ? [1, 1, 2] : [1, 0, 0])];
  const jobs = ids.map((id, index) => ({ id, priority: priorities[index]! }));
  const first = jobs.toSorted((a, b) => a.priority - b.priority)[0]!;
  const listed = jobs.map(({ id, priority }) => `\`${id}\` with ${priority ? `priority ${priority}` : 'no priority'}`);

  function explainMistake(priority: number): string {
    if (priority === first.priority) return `That job lines up behind \`${first.id}\`, which was added earlier.`;
    return first.priority === 0
      ? 'That job is in the sorted set, and `wait` isn’t empty yet.'
      : 'That job has a higher priority number, so its score is larger.';
  }

  return {
    kind: 'pick',
    prompt: `You add four jobs to an empty BullMQ queue, in this order: ${listed.slice(0, -1).join(', ')} and ${listed.at(-1)}. Which job does a worker take first?`,
    given: jobs.map(({ id, priority }, index): Words => {
      if (priority === 0) return ['LPUSH', MAIL.wait, id];
      const arrival = priorities.slice(0, index + 1).filter(Boolean).length;
      return ['ZADD', MAIL.prioritized, prioritizedScore(priority, arrival), id];
    }),
    hidesGiven: true,
    options: ids,
    feedback: Object.fromEntries(
      jobs.filter((job) => job !== first).map(({ id, priority }) => [id, explainMistake(priority)]),
    ),
    answer: (send) => [takeJob(send, MAIL)!.id],
    why: 'Jobs with no priority go to `wait`, and a worker takes the oldest job there. It only pops the smallest score from `prioritized` when `wait` is empty.',
  };
};
