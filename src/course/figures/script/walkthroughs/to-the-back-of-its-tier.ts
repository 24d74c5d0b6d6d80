import { addByPriority, checkLock, leaveActive, takeNumber } from '../tour/queue-stops.ts';
import { defineWalkthrough } from '../walkthrough.ts';
import { priority } from './fields.ts';

export default defineWalkthrough({
  title: 'A retried job loses its position',
  file: 'retryJob-11.lua',
  scripts: ['retryJob', 'moveToActive', 'addPrioritizedJob'],
  watch: ['active', 'prioritized', 'pc'],
  job: 'yours',
  fields: { priority: priority(1, 1) },
  tour: {
    lanes: ['active', 'pc', 'prioritized'],
    stops: [checkLock, leaveActive, takeNumber, addByPriority],
  },
  goal: {
    name: 'on-no-list',
    text: 'In the debugger, catch the job between `active` and the queue.',
    isReached: ({ isDebugging, members }) =>
      isDebugging && !members('active').includes('yours') && !members('prioritized').includes('yours'),
  },
  opensAfter: (command) => command === 'ZADD',
  setUp({ queue }, values) {
    queue.add('send', {}, { jobId: 'yours', attempts: 3, ...values });
    queue.add('send', {}, { jobId: 'second', ...values });
    queue.add('send', {}, { jobId: 'third', ...values });
    queue.moveToActive('token');
  },
  run({ queue }) {
    queue.fail('yours', 'token', { message: 'bounced' });
  },
});
