import type { Step } from '../step.ts';
import solution from './solution.js?raw';

const COMMANDS = `await redis.zadd('key', 5, 'email');
await redis.zrangebyscore('key', '-inf', 9); // ['email']
await redis.zrem('key', 'email'); // 1`;

export const runLater: Step = {
  name: 'run-later',
  label: 'Run later',
  title: 'Run a job later',
  minutes: 10,
  edition: 2,
  task: [
    'A producer calls `add()` to schedule a job `delay` ms from now. A worker calls `take()` to remove the earliest due job and get its id, or `null` if none is due. Write both functions, using any Redis keys you like.',
  ],
  sections: [
    {
      title: 'Commands you need: `zadd`, `zrangebyscore`, `zrem`',
      blocks: [
        '`redis` is a real ioredis client, so each command is a lower-case method that returns a promise.',
        { code: COMMANDS },
        '`zrangebyscore()` returns the members between two scores, lowest first. `zrem()` returns how many members it removed.',
      ],
    },
  ],
  lesson: { title: 'Delayed jobs', url: '/r4-01/' },
  coreLesson: { title: 'The sorted set as a clock', url: '/r4/' },
  hints: [
    'A sorted set keeps its members in order of score. Which score would put the next job first?',
    'Use the due time, `Date.now() + delay`, as the score. The jobs that are due are then those whose score is at most `Date.now()`.',
    "`await redis.zadd(key, score, id)` adds a job. `await redis.zrangebyscore(key, '-inf', now, 'LIMIT', 0, 1)` returns an array with the first due id, and `await redis.zrem(key, id)` removes it.",
  ],
  solution,
  explanation:
    'With due times as scores, the sorted set is a timetable. Nothing has to happen when a job becomes due, because `take()` simply asks for the first score that is not in the future.',
};
