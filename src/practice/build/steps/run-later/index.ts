import type { Step } from '../step.ts';
import solution from './solution.js?raw';

export const runLater: Step = {
  name: 'run-later',
  label: 'Run later',
  title: 'Run a job later',
  task: [
    'A producer calls `add()` to schedule a job `delay` ms from now. A worker calls `take()` to remove the earliest due job and get its id, or `null` if none is due. A job may be up to a second late, but never early.',
    '`redis` is a real ioredis client, and the keys are your choice. The producer and worker communicate only through Redis, and the producer may exit once `add()` returns. All clocks agree.',
    'Ids are unique strings that can contain any character, such as `order:42`. A delay can be anything from 0 to a year, and a due job must wait for as long as it takes a worker to ask. Every rule, in this step and the later ones, must still hold after the queue has been idle for 400 days.',
  ],
  lesson: { title: 'Delayed jobs', url: '/r4-01/' },
  coreLesson: { title: 'One sorted set, four uses', url: '/r4/' },
  hints: [
    'A sorted set keeps its members in order of score. Which score would put the next job first?',
    'Use the due time, `Date.now() + delay`, as the score. The jobs that are due are then those whose score is at most `Date.now()`.',
    "`await redis.zadd(key, score, id)` adds a job. `await redis.zrangebyscore(key, '-inf', now, 'LIMIT', 0, 1)` returns an array with the first due id, and `await redis.zrem(key, id)` removes it.",
  ],
  solution,
  explanation:
    'With due times as scores, the sorted set is a timetable. Nothing has to happen when a job becomes due, because `take()` simply asks for the first score that is not in the future.',
};
