import { findDue, popHead, pushToWait, readHead, removeDue, returnWakeTime, tryWait } from '../tour/queue-stops.ts';
import { defineWalkthrough } from '../walkthrough.ts';
import { delay, timestamp } from './fields.ts';

export default defineWalkthrough({
  title: 'How a worker learns when to wake',
  file: 'moveToActive-11.lua',
  scripts: ['moveToActive', 'addStandardJob', 'addDelayedJob'],
  watch: ['wait', 'active', 'prioritized', 'delayed', 'marker'],
  fields: { delay: delay(5000), timestamp: timestamp() },
  tour: {
    lanes: ['delayed', 'wait', 'prioritized', 'active'],
    stops: [findDue, removeDue, pushToWait, tryWait, popHead, readHead, returnWakeTime],
  },
  goal: {
    name: 'took-one',
    text: 'Use Options to start the job `yours` immediately.',
    isReached: ({ members }) => members('active').includes('yours'),
  },
  opensAfter: (command) => command === 'ZRANGE',
  setUp({ queue }, values) {
    queue.add('send', {}, { jobId: 'backup', delay: 60_000 });
    queue.add('send', {}, { jobId: 'yours', ...values });
  },
  run({ queue }) {
    queue.moveToActive('token');
  },
});
