import { findDue, pushToWait, removeDue } from '../tour/queue-stops.ts';
import { defineWalkthrough } from '../walkthrough.ts';
import { NOW } from '../run-script.ts';

const JOBS = ['first', 'second', 'third', 'fourth', 'fifth'];

export default defineWalkthrough({
  title: 'A failed sweep is not rolled back',
  file: 'moveToActive-11.lua',
  scripts: ['moveToActive', 'addDelayedJob'],
  watch: ['delayed', 'wait', 'prioritized', 'active', 'events'],
  fields: { due: { label: 'Jobs due', min: 1, max: JOBS.length, first: 3 } },
  tour: {
    lanes: ['delayed', 'wait'],
    stops: [
      findDue,
      removeDue,
      pushToWait,
      {
        at: { command: 'XADD', key: 'events' },
        title: 'Fail, with no rollback',
        explain: () =>
          '`events` has the wrong type, so the script stops. Nothing is undone, and any job not yet pushed is lost.',
      },
    ],
  },
  goal: {
    name: 'lose-four',
    text: 'Use Options to lose four jobs.',
    isReached: ({ values: { due = 0 }, members }) => due - members('delayed').length - members('wait').length === 4,
  },
  opensAfter: (command) => command === 'XADD',
  setUp({ queue, call }, { due }) {
    for (const jobId of JOBS.slice(0, due)) queue.add('send', {}, { jobId, delay: 1000, timestamp: NOW - 2000 });
    call('SET', queue.keys.events, 'not a stream');
  },
  run({ queue }) {
    queue.moveToActive('token');
  },
});
