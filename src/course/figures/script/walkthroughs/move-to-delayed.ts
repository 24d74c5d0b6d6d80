import { addDelayed, checkLock, findSlot, leaveActive, wakeWorker } from '../tour/queue-stops.ts';
import { defineWalkthrough } from '../walkthrough.ts';

const ATTEMPTS = 8;

export default defineWalkthrough({
  title: 'A retry goes back into the delayed set',
  file: 'moveToDelayed-11.lua',
  scripts: ['moveToDelayed', 'moveToActive', 'addStandardJob', 'addDelayedJob'],
  watch: ['active', 'delayed', 'marker'],
  job: 'yours',
  fields: {
    backoff: { label: 'Base backoff (ms)', min: 1, max: 60_000, first: 1000 },
    failures: { label: 'Earlier failures', min: 0, max: ATTEMPTS - 2, first: 0 },
  },
  tour: {
    lanes: ['active', 'delayed', 'marker'],
    stops: [checkLock, leaveActive, findSlot, addDelayed, wakeWorker],
  },
  goal: {
    name: 'over-a-minute',
    text: 'Use Options to make the job `yours` wait over a minute.',
    isReached: ({ field }) => Number(field('delay')) > 60_000,
  },
  opensAfter: (command) => command === 'ZADD',
  setUp({ queue, pass }, { backoff, failures }) {
    queue.add('send', {}, { jobId: 'yours', attempts: ATTEMPTS, backoff: { type: 'exponential', delay: backoff } });
    for (let failed = 0; failed < failures; failed += 1) {
      queue.moveToActive('token');
      queue.fail('yours', 'token', { message: 'bounced' });
      pass(backoff * 2 ** failed);
    }
    queue.moveToActive('token');
    queue.add('send', {}, { jobId: 'digest', delay: 3000 });
  },
  run({ queue }) {
    queue.fail('yours', 'token', { message: 'bounced' });
  },
});
