import type { QuestionMaker } from '../quiz/question.ts';
import { elements } from './elements.ts';
import { randomOf } from './random.ts';

export const expiredLeases: QuestionMaker = (seed) => {
  const { between, some } = randomOf(seed);
  const jobs = some(4, ['pay', 'email', 'report', 'invoice', 'backup']);
  const [renewed, finished] = some(2, jobs) as [string, string];
  const start = 10 * between(3, 9);
  const now = start + 5 + 10 * between(1, 3);
  return {
    kind: 'number',
    label: 'Jobs',
    prompt: `Each score is a lease deadline in seconds. A worker claims four jobs, renews one lease, finishes one job and then crashes. How many jobs can another worker claim when the time is ${now}?`,
    given: [
      ['ZADD', 'jobs', ...jobs.flatMap((job, index) => [start + 10 * index, job])],
      ['ZADD', 'jobs', 'XX', 'GT', start + 60, renewed],
      ['ZREM', 'jobs', finished],
    ],
    answer: (send) => [String(elements(send('ZRANGE', 'jobs', '-inf', now, 'BYSCORE')).length)],
    why: 'A job can be claimed again only if it is still in the set and its deadline has passed.',
  };
};
