import { MAX_PRIORITY } from '#engine/queue/index.ts';
import { leaveActive } from '../tour/queue-stops.ts';
import { defineWalkthrough } from '../walkthrough.ts';
import { priority } from './fields.ts';

/** Longer than both the lock and the interval between stall checks. */
const LATER = 40_000;

export default defineWalkthrough({
  title: 'A stalled job jumps the queue',
  file: 'moveStalledJobsToWait-9.lua',
  scripts: ['moveStalledJobsToWait', 'moveToActive', 'addStandardJob', 'addPrioritizedJob'],
  watch: ['active', 'stalled', 'wait', 'prioritized'],
  job: 'yours',
  fields: { priority: priority(3) },
  tour: {
    lanes: ['active', 'wait', 'prioritized'],
    stops: [
      {
        at: { command: 'SMEMBERS', key: 'stalled' },
        title: 'Check for stalled jobs',
        explain: () =>
          'The job `yours` has stalled: it was active at the previous check, and its lock has since expired.',
      },
      leaveActive,
      {
        at: { command: 'RPUSH', key: 'wait' },
        title: 'Put it at the front',
        explain: () => '`RPUSH` puts the job `yours` at the front of `wait`, so it runs next whatever its priority.',
      },
    ],
  },
  goal: {
    name: 'last-tier',
    text: 'Use Options to see if even priority 2097151 jumps the queue.',
    isReached: ({ values, members }) => values['priority'] === MAX_PRIORITY && members('wait').at(-1) === 'yours',
  },
  opensAfter: (command) => command === 'RPUSH',
  setUp({ queue, pass }, values) {
    queue.add('send', {}, { jobId: 'yours', ...values });
    queue.moveToActive('token');
    queue.add('send', {}, { jobId: 'plain' });
    queue.add('send', {}, { jobId: 'urgent', priority: 1 });
    queue.moveStalledJobsToWait();
    pass(LATER);
  },
  run({ queue }) {
    queue.moveStalledJobsToWait();
  },
});
