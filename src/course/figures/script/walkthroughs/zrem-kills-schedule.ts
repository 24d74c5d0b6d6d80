import { delayRun, enqueueRun, findScheduler, saveNextTime } from '../tour/scheduler-stops.ts';
import { defineWalkthrough } from '../walkthrough.ts';
import { NOW } from '../run-script.ts';
import { firstRunOf } from './first-run.ts';

const EVERY = 60_000;

export default defineWalkthrough({
  title: 'An upsert restarts a stopped schedule',
  file: 'addJobScheduler-11.lua',
  scripts: ['addJobScheduler', 'moveToActive', 'updateJobScheduler'],
  watch: ['repeat', 'delayed', 'wait', 'active'],
  fields: { silence: { label: 'Time since the last run (ms)', min: 0, max: 86_400_000, first: 600_500 } },
  tour: {
    lanes: ['repeat', 'delayed', 'wait'],
    stops: [
      findScheduler,
      {
        at: { command: 'ZSCORE', key: 'delayed' },
        title: 'Look for the pending run',
        explain: () =>
          'The pending run was removed by hand. Each run schedules the next, so the schedule stopped there.',
      },
      saveNextTime,
      delayRun,
      enqueueRun,
    ],
  },
  goal: {
    name: 'planned-again',
    text: 'In the debugger, find where a run is scheduled again.',
    isReached: ({ isDebugging, members }) => isDebugging && members('delayed').length > 0,
  },
  opensAfter: (command) => command === 'ZSCORE',
  setUp(setup, { silence }) {
    firstRunOf(setup, EVERY);
    setup.call('ZREM', setup.queue.keys.delayed, `repeat:sync:${NOW + EVERY}`);
    setup.pass(silence);
  },
  run({ queue }) {
    queue.upsertJobScheduler('sync', { every: EVERY });
  },
});
