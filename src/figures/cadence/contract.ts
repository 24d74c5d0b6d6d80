import { drag, fill, flip, option, press, type Gesture } from '../testing/contract.ts';

export const gestures: readonly Gesture[] = [
  press('Next run'),
  flip('Concurrency'),
  drag('Run time'),
  drag('Worker downtime'),
  option(fill('Concurrency limit', 2)),
];

export const goals = { 'skip-one': '1.length-30.absence-90', three: '1.concurrency-3.length-150' };
