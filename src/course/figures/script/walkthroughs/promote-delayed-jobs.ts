import { addByPriority, findDue, pushToWait, removeDue, tryWait } from '../tour/queue-stops.ts';
import { defineWalkthrough } from '../walkthrough.ts';
import { NOW } from '../run-script.ts';
import { delay, priority, timestamp } from './fields.ts';

export default defineWalkthrough({
  title: 'How the sweep promotes due jobs',
  file: 'moveToActive-11.lua',
  scripts: ['moveToActive', 'addStandardJob', 'addDelayedJob', 'addPrioritizedJob'],
  watch: ['delayed', 'wait', 'prioritized', 'active', 'pc'],
  job: 'yours',
  fields: { priority: priority(1), delay: delay(2000), timestamp: timestamp(NOW - 2000) },
  tour: {
    lanes: ['delayed', 'wait', 'prioritized', 'active'],
    stops: [findDue, removeDue, pushToWait, addByPriority, tryWait],
  },
  goal: {
    name: 'not-yet-due',
    text: 'Use Options to make the sweep leave the job `yours` behind.',
    isReached: ({ hasEnded, members }) => hasEnded && members('delayed').includes('yours'),
  },
  opensAfter: (command) => command === 'ZRANGEBYSCORE',
  setUp({ queue }, values) {
    queue.add('send', {}, { jobId: 'report', priority: 1 });
    queue.add('send', {}, { jobId: 'invoice', delay: 4000, timestamp: NOW - 5000 });
    queue.add('send', {}, { jobId: 'digest', delay: 60_000 });
    queue.add('send', {}, { jobId: 'yours', ...values });
  },
  run({ queue }) {
    queue.moveToActive('token');
  },
});
