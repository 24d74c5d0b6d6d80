import type { Step } from '../step.ts';
import solution from './solution.js?raw';

export const sleep: Step = {
  name: 'sleep',
  label: 'Sleep',
  title: 'Sleep until the next job',
  minutes: 10,
  edition: 2,
  task: [
    'A worker that polls every millisecond wastes nearly all of its calls. Add a function that tells it when to wake up, by returning the earliest due time, or `null` if the queue is empty.',
    { code: 'export async function nextDue(redis) {}' },
  ],
  sections: [
    {
      title: 'The command you need: `zrange`',
      blocks: [
        "`await redis.zrange(key, start, stop, 'WITHSCORES')` returns the members between two ranks, counting from 0, as `[id, score, id, score, …]`. The scores are strings.",
      ],
    },
  ],
  lesson: { title: 'Sleep until the head is due', url: '/r4-01/sleep-until-the-head/' },
  coreLesson: { title: 'The sorted set as a clock', url: '/r4/' },
  hints: [
    'The answer is already in Redis. It is the score of the head of your sorted set.',
    'Ask by rank instead of by score, so that it makes no difference whether the job is due.',
    "`await redis.zrange(key, 0, 0, 'WITHSCORES')` returns `[id, score]`, or an empty array. The score is a string.",
  ],
  solution,
  explanation:
    'The head of the set is the only job that matters, so one cheap read replaces all that polling. A real worker also caps its sleep, because a producer may add an earlier job in the meantime.',
};
