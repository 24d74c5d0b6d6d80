import { HOUR, MINUTE } from '#lib/time.ts';
import { fireTime } from '#engine/queue/index.ts';
import { addDelayed, findSlot, removeByName, storeDelay, wakeWorker } from '../tour/queue-stops.ts';
import { defineWalkthrough } from '../walkthrough.ts';

export default defineWalkthrough({
  title: 'A new delay counts from the change',
  file: 'changeDelay-4.lua',
  scripts: ['changeDelay', 'addDelayedJob'],
  watch: ['delayed', 'marker'],
  job: 'yours',
  fields: {
    delay: { label: 'New delay (ms)', min: 0, max: 2 * HOUR, first: 55 * MINUTE },
    waited: { label: 'Time already waited (ms)', min: 0, max: HOUR, first: 50 * MINUTE },
  },
  tour: {
    lanes: ['delayed', 'hash', 'marker'],
    hashFields: ['timestamp', 'delay'],
    stops: [findSlot, removeByName, storeDelay, addDelayed, wakeWorker],
  },
  goal: {
    name: 'five-minutes-early',
    text: 'Use Options to make the job `yours` due at 21:55.',
    isReached: ({ scores, field }) =>
      scores('delayed').some((score) => fireTime(score) === Number(field('timestamp')) + 55 * MINUTE),
  },
  opensAfter: (command) => command === 'ZADD',
  setUp({ queue, pass }, { waited }) {
    queue.add('send', {}, { jobId: 'yours', delay: HOUR });
    pass(waited);
  },
  run({ queue }, { delay }) {
    queue.changeDelay('yours', delay);
  },
});
