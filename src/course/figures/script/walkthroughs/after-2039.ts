import { addDelayed, findSlot, storeJob } from '../tour/queue-stops.ts';
import { defineWalkthrough } from '../walkthrough.ts';

/** 2039-09-07T15:47:35.552Z, where a delayed job's score reaches 2^53. */
const EDGE = 2 ** 41;
const DELAY = 1000;
const field = (label: string, first: number) => ({ label, min: -1000, max: 1000, first });

export default defineWalkthrough({
  title: 'After 2039, jobs 1 ms apart can tie',
  file: 'addDelayedJob-6.lua',
  scripts: ['addDelayedJob'],
  watch: ['delayed'],
  fields: {
    later: field('Job “later” is due at 2⁴¹ ms plus', 101),
    yours: field('Job “yours” is due at 2⁴¹ ms plus', 100),
  },
  tour: {
    lanes: ['delayed'],
    stops: [
      storeJob,
      {
        ...findSlot,
        explain: ({ reply }) =>
          (reply as readonly string[]).length > 0
            ? 'The search finds the job `later`. Past 2⁵³, its upper bound can round up into the next millisecond.'
            : 'The script searches this millisecond’s scores and finds them all free.',
      },
      addDelayed,
    ],
  },
  goal: {
    name: 'own-ms',
    text: 'Use Options to give each job its own score.',
    isReached: ({ scores }) => new Set(scores('delayed')).size === 2,
  },
  opensAfter: (command) => command === 'ZADD',
  setUp({ queue }, { later }) {
    queue.add('send', {}, { jobId: 'later', delay: DELAY, timestamp: EDGE + later - DELAY });
  },
  run({ queue }, { yours }) {
    queue.add('send', {}, { jobId: 'yours', delay: DELAY, timestamp: EDGE + yours - DELAY });
  },
});
