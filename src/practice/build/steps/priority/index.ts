import type { Step } from '../step.ts';
import solution from './solution.js?raw';

const HASH = `await redis.hset('priorities', 'reset', 1);
await redis.hget('priorities', 'reset'); // '1'
await redis.hdel('priorities', 'reset');`;

export const priority: Step = {
  name: 'priority',
  label: 'Priority',
  title: 'Let urgent jobs go first',
  minutes: 30,
  edition: 2,
  task: [
    'A password reset shouldn’t wait behind a backup. Give each job a priority from 1 to 100, and make `take()` return the due job with the lowest number. If two have the same priority, return the one with the earlier due time. The sections below explain a design and its commands.',
    { code: 'export async function add(redis, id, { delay = 0, priority = 1 } = {}) {}' },
  ],
  sections: [
    {
      title: 'Why one score can’t hold both',
      blocks: [
        'Suppose `backup` has priority 5 and is due at 9:00, and `reset` has priority 1 and is due at 9:05. At 9:02, `backup` must come first. At 9:06, `reset` must. The right order changes with time, but a sorted set only changes when you write to it.',
        'A packed score still suits the jobs that are due: priority first, and then due time to break ties. A timestamp has 13 digits, so it needs a multiplier of `1e13`, which is exact for priorities up to 900.',
      ],
    },
    {
      title: 'Two sets and a hash',
      blocks: [
        { picture: 'two-sets' },
        'Jobs wait in `delayed`. Each `take()` moves the due ones to `ready`, and pops its head. Move a job only if your `ZREM` returned 1. A crash at that point would lose the job, which step 6 fixes.',
      ],
    },
    {
      title: 'Commands you need: `hset`, `hget`, `hdel`, `zpopmin`',
      blocks: [
        'A job’s score in `delayed` is its due time, so you need somewhere else to keep its priority. A Redis hash is one key that maps fields to values, like a `Map`. Values come back as strings.',
        { code: HASH },
        "To read the due times, pass `'WITHSCORES'` to `zrangebyscore()`. It returns `[id, score, id, score, …]`, also as strings. `zpopmin(key)` removes the head and returns `[id, score]`, or `[]`.",
      ],
    },
  ],
  lesson: { title: 'Priority with composite scores', url: '/r4-03/' },
  hints: [
    'In `add()`, store the priority in the hash, and then add the job to your set of due times as before. `nextDue()` doesn’t need to change.',
    'At the start of `take()`, promote the due jobs by moving them into the ready set. Move all of them, or at least 50, because the last may be the most urgent. Then `zpopmin(key)` removes its head and returns `[id, score]`.',
    'Score the ready set with `priority * 1e13 + dueTime`, so that the due time breaks ties. Promotion is a race too, so move a job only if your `ZREM` returned 1.',
  ],
  solution,
  explanation:
    '`delayed` answers “Is it due?” and `ready` answers “Which is the most urgent?” Promotion moves a job from one to the other. Inside `ready` every job is due, so the due time can serve as a tie-breaker there. BullMQ has the same two sets.',
};
