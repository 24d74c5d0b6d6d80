import { HOUR } from '#lib/time.ts';
import { delayRun, findScheduler, removePendingRun, saveNextTime } from '../tour/scheduler-stops.ts';
import { defineWalkthrough } from '../walkthrough.ts';
import { NOW } from '../run-script.ts';

export default defineWalkthrough({
  title: 'A restart deletes the run that is due',
  file: 'addJobScheduler-11.lua',
  scripts: ['addJobScheduler'],
  watch: ['repeat', 'delayed', 'wait'],
  fields: {
    after: { label: 'Second server starts after (ms)', min: 0, max: 2 * HOUR, first: HOUR + 500 },
  },
  tour: {
    lanes: ['repeat', 'delayed'],
    stops: [findScheduler, removePendingRun, saveNextTime, delayRun],
  },
  goal: {
    name: 'run-kept',
    text: 'Use Options to restart without losing a run.',
    isReached: ({ hasEnded, scores }) => hasEnded && scores('repeat')[0] === NOW + HOUR,
  },
  opensAfter: (command) => command === 'ZREM',
  setUp({ queue, pass }, { after }) {
    queue.upsertJobScheduler('report', { pattern: '0 * * * *' });
    pass(after);
  },
  run({ queue }) {
    queue.upsertJobScheduler('report', { pattern: '0 * * * *' });
  },
});
