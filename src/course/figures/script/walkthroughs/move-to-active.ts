import {
  activate,
  addByPriority,
  findDue,
  lock,
  popHead,
  pushToWait,
  removeDue,
  tryWait,
} from '../tour/queue-stops.ts';
import { defineWalkthrough } from '../walkthrough.ts';
import { delay, priority, timestamp } from './fields.ts';

export default defineWalkthrough({
  title: 'How a worker takes the next job',
  file: 'moveToActive-11.lua',
  scripts: ['moveToActive', 'addStandardJob', 'addDelayedJob', 'addPrioritizedJob'],
  watch: ['wait', 'active', 'prioritized', 'delayed', 'pc', 'marker'],
  fields: { priority: priority(1), delay: delay(0), timestamp: timestamp() },
  tour: {
    lanes: ['delayed', 'wait', 'prioritized', 'active'],
    stops: [findDue, removeDue, pushToWait, addByPriority, tryWait, popHead, activate, lock],
  },
  goal: {
    name: 'report-taken',
    text: 'Use Options to make the worker take `report`.',
    isReached: ({ members }) => members('active')[0] === 'report',
  },
  setUp({ queue }, values) {
    queue.add('send', {}, { jobId: 'report', priority: 2 });
    queue.add('send', {}, { jobId: 'backup', priority: 3 });
    queue.add('send', {}, { jobId: 'audit', priority: 3 });
    queue.add('send', {}, { jobId: 'digest', delay: 60_000 });
    queue.add('send', {}, { jobId: 'invoice', delay: 5000 });
    queue.add('send', {}, { jobId: 'yours', ...values });
  },
  run({ queue }) {
    queue.moveToActive('token');
  },
});
