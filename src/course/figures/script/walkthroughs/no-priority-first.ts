import { activate, findDue, lock, popHead, tryWait } from '../tour/queue-stops.ts';
import { defineWalkthrough } from '../walkthrough.ts';
import { priority } from './fields.ts';

export default defineWalkthrough({
  title: 'A job with no priority runs first',
  file: 'moveToActive-11.lua',
  scripts: ['moveToActive', 'addStandardJob', 'addPrioritizedJob'],
  watch: ['wait', 'prioritized', 'active'],
  fields: { priority: priority(0) },
  tour: {
    lanes: ['wait', 'prioritized', 'active'],
    stops: [findDue, tryWait, popHead, activate, lock],
  },
  goal: {
    name: 'urgent-first',
    text: 'Use Options to make the job `urgent` run first.',
    isReached: ({ members }) => members('active')[0] === 'urgent',
  },
  opensAfter: (command) => command === 'RPOPLPUSH',
  setUp({ queue }, values) {
    queue.add('send', {}, { jobId: 'urgent', priority: 1 });
    queue.add('send', {}, { jobId: 'report', priority: 2 });
    queue.add('send', {}, { jobId: 'yours', ...values });
  },
  run({ queue }) {
    queue.moveToActive('token');
  },
});
