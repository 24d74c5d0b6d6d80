import { defineWalkthrough } from '../walkthrough.ts';
import { priority } from './fields.ts';

export default defineWalkthrough({
  title: 'promoteJobs ignores priorities',
  file: 'moveJobsToWait-8.lua',
  scripts: ['moveJobsToWait', 'addStandardJob', 'addDelayedJob', 'addPrioritizedJob'],
  watch: ['delayed', 'wait', 'prioritized'],
  job: 'yours',
  fields: { priority: priority(3) },
  tour: {
    lanes: ['delayed', 'wait', 'prioritized'],
    stops: [
      {
        at: { command: 'ZRANGEBYSCORE', key: 'delayed' },
        title: 'Read the delayed jobs',
        explain: () => 'The upper bound is the largest possible score, so jobs match whether or not they are due.',
      },
      {
        at: { command: 'ZREM', key: 'delayed' },
        title: 'Remove them together',
        explain: () => 'One `ZREM` removes the whole batch. The script never reads the priority in each job’s hash.',
      },
      {
        at: { command: 'LPUSH', key: 'wait' },
        title: 'Push them all onto wait',
        explain: () => 'Both jobs land in `wait`. Workers check that list first, so both run before the job `urgent`.',
      },
    ],
  },
  goal: {
    name: 'two-nowhere',
    text: 'In the debugger, catch the jobs between `delayed` and `wait`.',
    isReached: ({ isDebugging, members }) => isDebugging && members('delayed').length + members('wait').length === 0,
  },
  opensAfter: (command) => command === 'LPUSH',
  setUp({ queue }, values) {
    queue.add('send', {}, { jobId: 'urgent', priority: 1 });
    queue.add('send', {}, { jobId: 'yours', delay: 30_000, ...values });
    queue.add('send', {}, { jobId: 'report', delay: 60_000, priority: 2 });
  },
  run({ queue }) {
    queue.promoteJobs();
  },
});
