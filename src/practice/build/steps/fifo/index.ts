import type { Step } from '../step.ts';
import solution from './solution.js?raw';

export const fifo: Step = {
  name: 'fifo',
  label: 'FIFO',
  title: 'First come, first served',
  task: [
    'Jobs that are added one after another, without a delay and with the same priority, must run in that order. This has to hold when they arrive within one millisecond or 400 days apart, and when they come from different producers. Delayed jobs with the same priority must still run in order of their due times. The lesson numbers each job as it is added, so think about when a delayed job should get its number.',
    'Your tie-breaker must not leak into the priority, however many jobs are added. We check that over 1,100 adds, and go on to 12,000 if your scores are about to overlap.',
  ],
  lesson: { title: 'FIFO within a tier', url: '/r4-03/fifo-within-a-tier/' },
  hints: [
    'Timestamps tie, and Redis then sorts the ids lexicographically. You need a number that is higher for every new job, whichever producer adds it.',
    '`await redis.incr(key)` returns 1, then 2, then 3, across all clients. Take a number whenever a job enters the ready set.',
    'Use `priority * 2 ** 32 + arrival` as the score. A job with no delay must go straight into the ready set, or it ties in the delayed set before it gets its number.',
  ],
  solution,
  explanation:
    'A counter in Redis is a clock that never ties and that every producer shares. Multiplying the priority by 2³² leaves room for four billion arrivals, and the score stays well below 2⁵³, where it would start to lose digits.',
};
