import { addByPriority, pushToWait, readPriority, removeByName, takeNumber } from '../tour/queue-stops.ts';
import { defineWalkthrough } from '../walkthrough.ts';
import { delay, priority } from './fields.ts';

export default defineWalkthrough({
  title: 'Promoting one job by name',
  file: 'promote-9.lua',
  scripts: ['promote', 'addStandardJob', 'addDelayedJob', 'addPrioritizedJob'],
  watch: ['delayed', 'wait', 'prioritized', 'pc', 'marker'],
  job: 'yours',
  fields: { priority: priority(1), delay: delay(60_000) },
  tour: {
    lanes: ['delayed', 'hash', 'wait', 'prioritized'],
    hashFields: ['priority'],
    stops: [removeByName, readPriority, pushToWait, takeNumber, addByPriority],
  },
  goal: {
    name: 'minus-three',
    text: 'Use Options to promote a job that isn’t delayed.',
    isReached: ({ reply }) => reply === -3,
  },
  opensAfter: (command) => command === 'ZREM',
  setUp({ queue }, values) {
    queue.add('send', {}, { jobId: 'report', priority: 1 });
    queue.add('send', {}, { jobId: 'invoice', delay: 5000 });
    queue.add('send', {}, { jobId: 'yours', ...values });
  },
  run({ queue }) {
    queue.promote('yours');
  },
});
