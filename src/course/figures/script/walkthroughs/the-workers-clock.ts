import { DAY } from '#lib/time.ts';
import { findDue, pushToWait, removeDue, returnWakeTime, tryWait } from '../tour/queue-stops.ts';
import { defineWalkthrough } from '../walkthrough.ts';
import { delay } from './fields.ts';

export default defineWalkthrough({
  title: 'The worker’s clock decides what is due',
  file: 'moveToActive-11.lua',
  scripts: ['moveToActive', 'addStandardJob', 'addDelayedJob'],
  watch: ['delayed', 'wait', 'active'],
  fields: {
    delay: delay(30_000),
    ahead: { label: 'Worker’s clock is ahead by (ms)', min: -DAY, max: DAY, first: 30_000 },
  },
  tour: {
    lanes: ['delayed', 'wait', 'active'],
    stops: [findDue, removeDue, pushToWait, tryWait, returnWakeTime],
  },
  goal: {
    name: 'one-ms',
    text: 'Use Options to make the worker ask 1 ms too early.',
    isReached: ({ hasEnded, values: { delay: due = 0, ahead = 0 } }) => hasEnded && due - ahead === 1,
  },
  opensAfter: (command) => command === 'ZRANGEBYSCORE',
  setUp({ queue }, values) {
    queue.add('send', {}, { jobId: 'yours', delay: values.delay });
  },
  run({ queueAhead }, { ahead }) {
    queueAhead(ahead).moveToActive('token');
  },
});
