import { MAIL } from '#engine/queue/index.ts';
import { addByPriority, checkLock, findDue, leaveActive, pushToWait } from '../tour/queue-stops.ts';
import { defineWalkthrough } from '../walkthrough.ts';
import { priority } from './fields.ts';

export default defineWalkthrough({
  title: 'A retry sweeps due jobs first',
  file: 'retryJob-11.lua',
  scripts: ['retryJob', 'moveToActive', 'addStandardJob', 'addDelayedJob', 'addPrioritizedJob'],
  watch: ['active', 'delayed', 'wait', 'prioritized', 'pc'],
  job: 'yours',
  fields: { priority: priority(1) },
  tour: {
    lanes: ['delayed', 'wait', 'prioritized', 'active'],
    stops: [
      findDue,
      pushToWait,
      checkLock,
      leaveActive,
      addByPriority,
      {
        at: { command: 'HINCRBY', key: 'hash' },
        title: 'Count the attempt',
        explain: ({ keys }) =>
          keys.list(MAIL.wait).includes('yours')
            ? '`yours` has used one attempt. The sweep ran first, so `digest` is ahead of it.'
            : '`yours` has used one attempt. Workers check `wait` first, so `digest` is ahead of it.',
      },
    ],
  },
  goal: {
    name: 'back-on-wait',
    text: 'Use Options to send the job `yours` back to `wait`.',
    isReached: ({ members }) => members('wait').includes('yours'),
  },
  opensAfter: (command) => command === 'ZRANGEBYSCORE',
  setUp({ queue, pass }, values) {
    queue.add('send', {}, { jobId: 'yours', attempts: 3, ...values });
    queue.moveToActive('token');
    queue.add('send', {}, { jobId: 'report', priority: 1 });
    queue.add('send', {}, { jobId: 'digest', delay: 500 });
    pass(500);
  },
  run({ queue }) {
    queue.fail('yours', 'token', { message: 'bounced' });
  },
});
