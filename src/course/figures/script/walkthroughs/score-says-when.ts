import { fireTime } from '#engine/queue/index.ts';
import { addDelayed, findSlot, leaveActive, storeDelay } from '../tour/queue-stops.ts';
import { defineWalkthrough } from '../walkthrough.ts';

export default defineWalkthrough({
  title: 'A retry keeps its old timestamp',
  file: 'moveToDelayed-11.lua',
  scripts: ['moveToDelayed', 'moveToActive', 'addStandardJob', 'addDelayedJob'],
  watch: ['active', 'delayed'],
  job: 'yours',
  fields: {
    backoff: { label: 'Backoff (ms)', min: 1, max: 60_000, first: 5000 },
    ran: { label: 'Time spent running (ms)', min: 0, max: 29_000, first: 20_000 },
  },
  tour: {
    lanes: ['active', 'hash', 'delayed'],
    hashFields: ['timestamp', 'delay'],
    stops: [leaveActive, findSlot, storeDelay, addDelayed],
  },
  goal: {
    name: 'agree',
    text: 'Use Options to make `timestamp` + `delay` equal the due time.',
    isReached: ({ scores, field }) =>
      scores('delayed').some((score) => fireTime(score) === Number(field('timestamp')) + Number(field('delay'))),
  },
  opensAfter: (command) => command === 'ZADD',
  setUp({ queue, pass }, { backoff, ran }) {
    queue.add('send', {}, { jobId: 'yours', attempts: 3, backoff: { type: 'fixed', delay: backoff } });
    queue.moveToActive('token');
    pass(ran);
  },
  run({ queue }) {
    queue.fail('yours', 'token', { message: 'bounced' });
  },
});
