import { addByPriority, storeJob, takeNumber, wakeWorker } from '../tour/queue-stops.ts';
import { defineWalkthrough } from '../walkthrough.ts';
import { priority, timestamp } from './fields.ts';

export default defineWalkthrough({
  title: 'How a job gets its priority score',
  file: 'addPrioritizedJob-9.lua',
  scripts: ['addPrioritizedJob'],
  watch: ['prioritized', 'pc', 'marker'],
  fields: { priority: priority(1, 1), timestamp: timestamp() },
  tour: {
    lanes: ['pc', 'prioritized', 'marker'],
    stops: [
      storeJob,
      takeNumber,
      {
        at: { line: 'return priority * 0x100000000' },
        title: 'Pack both into one score',
        explain: ({ local }) =>
          `Priority ${local('priority')} fills the high bits and arrival ${local('prioCounter')} the low 32, so jobs sort by priority first.`,
      },
      addByPriority,
      wakeWorker,
    ],
  },
  goal: {
    name: 'last',
    text: 'Use Options to make the job `yours` run last.',
    isReached: ({ members }) => members('prioritized').at(-1) === 'yours',
  },
  setUp({ queue }) {
    queue.add('send', {}, { jobId: 'report', priority: 2 });
    queue.add('send', {}, { jobId: 'welcome', priority: 1 });
    queue.add('send', {}, { jobId: 'backup', priority: 3 });
  },
  run({ queue }, values) {
    queue.add('send', {}, { jobId: 'yours', ...values });
  },
});
