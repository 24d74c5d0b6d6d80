import type { Step } from '../step.ts';
import solution from './solution.js?raw';

export const twoWorkers: Step = {
  name: 'two-workers',
  label: 'Two workers',
  title: 'Add a second worker',
  task: [
    'Your queue works, so you start a second worker. Both call `take()` at the same moment. Make sure that each job goes to exactly one of them, whatever order their commands reach Redis in.',
    'This also applies to a job added without a delay, which is due immediately. The worker that loses a race may return `null`, as long as a later `take()` gets any job that is left.',
  ],
  lesson: { title: 'ZRANGEBYSCORE promotion', url: '/r4-01/zrangebyscore-promotion/' },
  hints: [
    'Press Check and watch the race. Both workers see the same job, so reading it cannot be what claims it. Where do their replies first differ?',
    'Redis runs one command at a time, so only one worker can be the one that removes the job.',
    '`ZREM` returns the number of members that it removed. Return the id only if that number is 1.',
  ],
  solution,
  explanation:
    'Reading a job claims nothing, because any number of workers can read it. Only one worker can remove it, so the reply to `ZREM` decides who owns the job, with no need for a lock.',
};
