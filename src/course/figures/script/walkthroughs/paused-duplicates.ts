import { delayRun, enqueueRun, findScheduler, saveNextTime } from '../tour/scheduler-stops.ts';
import { defineWalkthrough } from '../walkthrough.ts';

export default defineWalkthrough({
  title: 'An upsert duplicates a paused queue’s run',
  file: 'addJobScheduler-11.lua',
  scripts: ['addJobScheduler', 'pause'],
  watch: ['repeat', 'wait', 'delayed'],
  fields: {
    after: { label: 'Second server starts after (ms)', min: 0, max: 600_000, first: 60_000 },
  },
  tour: {
    lanes: ['repeat', 'delayed', 'wait'],
    stops: [
      findScheduler,
      {
        at: { command: 'LREM', key: 'paused' },
        title: 'Look in the wrong list',
        explain: () =>
          'The queue is paused, so the script searches `paused`. It misses the old job, which is in `wait`.',
      },
      saveNextTime,
      delayRun,
      enqueueRun,
    ],
  },
  goal: {
    name: 'one-waits',
    text: 'Use Options to restart sooner and avoid the duplicate.',
    isReached: ({ hasEnded, members, values }) => hasEnded && members('wait').length === 1 && values['after']! < 60_000,
  },
  opensAfter: (command) => command === 'LREM',
  setUp({ queue, pass }, { after }) {
    queue.pause();
    queue.upsertJobScheduler('sync', { every: 60_000 });
    pass(after);
  },
  run({ queue }) {
    queue.upsertJobScheduler('sync', { every: 60_000 });
  },
});
