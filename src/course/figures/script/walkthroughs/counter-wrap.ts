import { addByPriority, storeJob, takeNumber } from '../tour/queue-stops.ts';
import { defineWalkthrough } from '../walkthrough.ts';

export default defineWalkthrough({
  title: 'The arrival counter wraps at 2³²',
  file: 'addPrioritizedJob-9.lua',
  scripts: ['addPrioritizedJob'],
  watch: ['prioritized', 'pc'],
  fields: {
    count: { label: 'Initial counter', min: 1, max: 2 ** 33, first: 2 ** 32 - 1 },
  },
  tour: {
    lanes: ['pc', 'prioritized'],
    stops: [
      storeJob,
      takeNumber,
      {
        at: { line: 'return priority * 0x100000000' },
        title: 'Keep only 32 bits',
        explain: ({ local }) =>
          `The score uses the counter modulo 2³², so ${local('prioCounter')} becomes arrival ${Number(local('prioCounter')) % 2 ** 32}.`,
      },
      addByPriority,
    ],
  },
  goal: {
    name: 'tie',
    text: 'Use Options to make the job `yours` tie with `first`.',
    isReached({ members, scores }) {
      const [first, yours] = ['first', 'yours'].map((id) => scores('prioritized')[members('prioritized').indexOf(id)]);
      return first === yours;
    },
  },
  opensAfter: (command, key) => command === 'ZADD' && key.endsWith('prioritized'),
  setUp({ queue, call }, { count }) {
    queue.add('send', {}, { jobId: 'first', priority: 1 });
    queue.add('send', {}, { jobId: 'second', priority: 1 });
    call('SET', queue.keys.pc, String(count));
  },
  run({ queue }) {
    queue.add('send', {}, { jobId: 'yours', priority: 1 });
  },
});
