import { addByPriority, takeNumber } from '../tour/queue-stops.ts';
import { defineWalkthrough } from '../walkthrough.ts';

/** In arrival order. */
const JOBS = ['one', 'two', 'three', 'four', 'five', 'six'];

export default defineWalkthrough({
  title: 'A huge priority breaks arrival order',
  file: 'changePriority-7.lua',
  scripts: ['changePriority', 'addStandardJob'],
  watch: ['prioritized', 'wait', 'pc'],
  fields: { priority: { label: 'New priority of all six jobs', min: 1, max: 2 ** 22, first: 2 ** 21 } },
  tour: {
    lanes: ['wait', 'pc', 'prioritized'],
    stops: [
      {
        at: { command: 'LREM', key: 'wait' },
        title: 'Take the job off wait',
        explain: () => 'Five jobs already have the new priority, with arrival numbers 1 to 5. The job `six` is next.',
      },
      takeNumber,
      {
        at: { line: 'return priority * 0x100000000' },
        title: 'Pack the score into a double',
        explain: ({ local }) =>
          Number(local('priority')) < 2 ** 21
            ? 'These scores are below 2⁵³, so every arrival number is stored exactly.'
            : 'These scores reach 2⁵³, where a double skips integers. Arrival numbers get rounded, and jobs tie.',
      },
      addByPriority,
    ],
  },
  goal: {
    name: 'no-tie',
    text: 'Use Options to find a priority where no jobs tie.',
    isReached: ({ scores }) => new Set(scores('prioritized')).size === 6,
  },
  opensAfter: (command) => command === 'ZADD',
  setUp({ queue }, { priority }) {
    for (const jobId of JOBS) queue.add('send', {}, { jobId });
    for (const jobId of JOBS.slice(0, -1)) queue.changePriority(jobId, { priority });
  },
  run({ queue }, { priority }) {
    queue.changePriority('six', { priority });
  },
});
