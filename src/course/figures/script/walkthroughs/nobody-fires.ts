import { findDue, pushToWait, removeDue, returnWakeTime, tryWait } from '../tour/queue-stops.ts';
import { defineWalkthrough } from '../walkthrough.ts';
import { delay } from './fields.ts';

export default defineWalkthrough({
  title: 'A delayed job waits for a worker to ask',
  file: 'moveToActive-11.lua',
  scripts: ['moveToActive', 'addStandardJob', 'addDelayedJob'],
  watch: ['delayed', 'wait', 'active', 'marker'],
  fields: {
    delay: delay(50),
    silence: { label: 'Time without a worker (ms)', min: 0, max: 86_400_000, first: 1000 },
  },
  tour: {
    lanes: ['delayed', 'wait', 'active'],
    stops: [findDue, removeDue, pushToWait, tryWait, returnWakeTime],
  },
  goal: {
    name: 'still-waiting',
    text: 'Use Options to finish with the job `yours` still delayed.',
    isReached: ({ hasEnded, members }) => hasEnded && members('delayed').includes('yours'),
  },
  opensAfter: (command) => command === 'ZRANGEBYSCORE',
  setUp({ queue, pass }, values) {
    queue.add('send', {}, { jobId: 'yours', delay: values.delay });
    pass(values.silence);
  },
  run({ queue }) {
    queue.moveToActive('token');
  },
});
