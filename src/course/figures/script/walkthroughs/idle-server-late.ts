import { findDue, removeDue, tryWait } from '../tour/queue-stops.ts';
import { defineWalkthrough } from '../walkthrough.ts';
import { NOW } from '../run-script.ts';

const DELAY = 1_000;

export default defineWalkthrough({
  title: 'A job starts when its worker wakes',
  file: 'moveToActive-11.lua',
  scripts: ['moveToActive', 'addDelayedJob'],
  watch: ['delayed', 'active'],
  job: 'yours',
  fields: { late: { label: 'Worker wakes late by (ms)', min: 0, max: 1_000, first: 57 } },
  tour: {
    lanes: ['delayed', 'active', 'hash'],
    hashFields: ['delay', 'processedOn'],
    stops: [
      findDue,
      removeDue,
      tryWait,
      {
        at: { command: 'HMSET', key: 'hash' },
        title: 'Record the start time',
        explain: ({ args }) =>
          `The job starts ${Number(args[1]) - NOW - DELAY} ms after its due time, because nothing moves until the worker wakes.`,
      },
    ],
  },
  goal: {
    name: 'on-time',
    text: 'Use Options to start the job exactly on time.',
    isReached: ({ field }) => field('processedOn') === String(NOW + DELAY),
  },
  opensAfter: (command) => command === 'ZRANGEBYSCORE',
  setUp({ queue, pass }, { late }) {
    queue.add('send', {}, { jobId: 'yours', delay: DELAY });
    pass(DELAY + late);
  },
  run({ queue }) {
    queue.moveToActive('token');
  },
});
