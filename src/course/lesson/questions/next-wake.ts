import type { QuestionMaker } from '../quiz/question.ts';
import { randomOf } from './random.ts';
import { addDelayed, delayedJobs, momentBetween } from './delayed-jobs.ts';
import { elements } from './elements.ts';

/** Which job of a delayed set a worker has to wait for. */
export const nextWake: QuestionMaker = (seed) => {
  const random = randomOf(seed);
  const jobs = delayedJobs(5, random);
  const at = random.between(0, jobs.length - 2);
  const now = momentBetween(jobs[at]!, jobs[at + 1]!, random);
  const added = random.shuffled(jobs);
  return {
    kind: 'pick',
    prompt: `Each score is a due time in seconds, and the time is now ${now}. A worker takes every due job and goes to sleep. Which job should it wake up for?`,
    given: addDelayed(added),
    options: added.map(({ id }) => id),
    feedback: Object.fromEntries([
      ...jobs
        .slice(0, at + 1)
        .map(({ id, due }) => [id, `\`${id}\` became due at ${due}, so the worker has already taken it.`]),
      ...jobs.slice(at + 2).map(({ id, due }) => [id, `Sleeping until ${due} would make an earlier job late.`]),
    ]),
    answer: (send) => elements(send('ZRANGEBYSCORE', 'delayed', `(${now}`, '+inf', 'LIMIT', 0, 1)),
    why: `Every job with a score of ${now} or less is already due. The worker sleeps until the earliest remaining job is due.`,
  };
};
