import { millisecondBand } from '#engine/queue/index.ts';
import { addDelayed, findSlot, storeJob } from '../tour/queue-stops.ts';
import { defineWalkthrough } from '../walkthrough.ts';
import { NOW } from '../run-script.ts';

const DELAY = 60_000;

export default defineWalkthrough({
  title: 'One millisecond holds 4096 scores',
  file: 'addDelayedJob-6.lua',
  scripts: ['addDelayedJob'],
  watch: ['delayed'],
  fields: {
    place: { label: 'Highest tie-breaker', min: 0, max: 4095, first: 4094 },
  },
  tour: {
    lanes: ['delayed'],
    stops: [storeJob, findSlot, addDelayed],
  },
  goal: {
    name: 'in-order',
    text: 'Use Options to make `zulu` run before the job `yours`.',
    isReached: ({ members }) => {
      const order = members('delayed');
      return order.includes('yours') && order.indexOf('zulu') < order.indexOf('yours');
    },
  },
  opensAfter: (command) => command === 'ZADD',
  setUp({ queue, call }, { place }) {
    // One member represents all earlier jobs, because the script reads only the highest score.
    call('ZADD', queue.keys.delayed, String(millisecondBand(NOW + DELAY).min + place), 'many before');
    queue.add('send', {}, { jobId: 'zulu', delay: DELAY });
  },
  run({ queue }) {
    queue.add('send', {}, { jobId: 'yours', delay: DELAY });
  },
});
