import { jobKey, MAIL } from '#engine/queue/index.ts';
import { findDue, lock, tryWait } from '../tour/queue-stops.ts';
import { defineWalkthrough } from '../walkthrough.ts';

const JOBS = ['yours', 'report', 'digest'];

export default defineWalkthrough({
  title: 'A worker takes a job whose hash is gone',
  file: 'moveToActive-11.lua',
  scripts: ['moveToActive', 'addStandardJob'],
  watch: ['wait', 'active'],
  job: 'yours',
  fields: { lost: { label: 'Jobs with no hash', min: 0, max: JOBS.length, first: 1 } },
  tour: {
    lanes: ['wait', 'active', 'hash'],
    hashFields: ['name', 'processedOn'],
    stops: [
      findDue,
      tryWait,
      lock,
      {
        at: { command: 'HMSET', key: 'hash' },
        title: 'Write to the hash',
        explain: ({ keys }) =>
          keys.hash(jobKey(MAIL, 'yours')).some(([field]) => field === 'name')
            ? 'The hash is intact, so the worker gets the job’s name and data.'
            : 'The script never checks that the hash exists. `HMSET` creates a new one, with no name and no data.',
      },
    ],
  },
  goal: {
    name: 'hash-again',
    text: 'In the debugger, stop when the job has a hash but no name.',
    isReached: ({ isDebugging, field }) =>
      isDebugging && field('processedOn') !== undefined && field('name') === undefined,
  },
  opensAfter: (command) => command === 'RPOPLPUSH',
  setUp({ queue, call }, { lost }) {
    for (const jobId of JOBS) queue.add('send', {}, { jobId });
    for (const jobId of JOBS.slice(0, lost)) call('DEL', jobKey(queue.keys, jobId));
  },
  run({ queue }) {
    queue.moveToActive('token');
  },
});
