import { enqueueRun, findScheduler, saveNextTime } from '../tour/scheduler-stops.ts';
import { defineWalkthrough } from '../walkthrough.ts';
import { NOW } from '../run-script.ts';

const EVERY = 60_000;
const LIMIT = 3;

export default defineWalkthrough({
  title: 'An upsert ignores the run limit',
  file: 'addJobScheduler-11.lua',
  scripts: ['addJobScheduler', 'moveToActive', 'updateJobScheduler'],
  watch: ['repeat', 'delayed', 'wait', 'active'],
  job: 'repeat:sync',
  fields: { runs: { label: 'Runs so far', min: 0, max: LIMIT, first: LIMIT } },
  tour: {
    lanes: ['repeat', 'hash', 'wait', 'active'],
    hashFields: ['limit', 'ic'],
    stops: [
      findScheduler,
      saveNextTime,
      {
        at: { command: 'DEL', key: 'hash' },
        title: 'Discard the old settings',
        explain: () => 'The script deletes the scheduler’s hash. It never checks whether the limit has been reached.',
      },
      {
        at: { command: 'HMSET', key: 'hash' },
        title: 'Store the settings again',
        explain: () => 'The hash is written again, and the script schedules another run regardless of the limit.',
      },
      enqueueRun,
    ],
  },
  goal: {
    name: 'no-limit',
    text: 'In the debugger, find a line where `limit` is unset.',
    isReached: ({ isDebugging, field }) => isDebugging && field('limit') === undefined,
  },
  opensAfter: (command, key) => command === 'ZADD' && key.endsWith(':repeat'),
  setUp({ queue, pass }, { runs }) {
    queue.upsertJobScheduler('sync', { every: EVERY, limit: LIMIT });
    for (let run = 0; run < runs; run += 1) {
      queue.moveToActive('token');
      queue.updateJobScheduler(`repeat:sync:${NOW + run * EVERY}`);
      pass(EVERY);
    }
  },
  run({ queue }) {
    queue.upsertJobScheduler('sync', { every: EVERY, limit: LIMIT });
  },
});
