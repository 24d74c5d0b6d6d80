import { activate, popHead, tryWait } from '../tour/queue-stops.ts';
import { defineWalkthrough } from '../walkthrough.ts';

const JOBS = 20;
const field = (label: string, first: number) => ({ label, min: 1, max: JOBS, first });

export default defineWalkthrough({
  title: 'Job 10 runs before job 9',
  file: 'moveToActive-11.lua',
  scripts: ['moveToActive', 'addPrioritizedJob', 'changePriority'],
  watch: ['prioritized', 'active'],
  fields: { one: field('First job moved to the front', 9), other: field('Second job moved to the front', 10) },
  tour: {
    lanes: ['prioritized', 'active'],
    stops: [tryWait, popHead, activate],
  },
  goal: {
    name: 'by-number',
    text: 'Use Options to find a pair where the smaller id runs first.',
    isReached: ({ values: { one = 0, other = 0 }, members }) =>
      one !== other && members('active')[0] === String(Math.min(one, other)),
  },
  opensAfter: (command) => command === 'ZPOPMIN',
  setUp({ queue }, { one, other }) {
    for (let id = 1; id <= JOBS; id += 1) queue.add('send', {}, { priority: 1 });
    for (const id of [one, other]) queue.changePriority(String(id), { priority: 1, lifo: true });
  },
  run({ queue }) {
    queue.moveToActive('token');
  },
});
