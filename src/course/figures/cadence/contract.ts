import { drag, fill, flip, option, press, type Gesture } from '../testing/contract.ts';

export const gestures: readonly Gesture[] = [
  press('Run'),
  flip('3 at a time'),
  drag('Run time'),
  option(fill('Downtime, in seconds', 290)),
  option(fill('Concurrency limit', 2)),
  drag('Worker downtime'),
];

export const goals = { three: '1.concurrency-3.length-150', 'skip-one': '1.length-30.absence-90' };

export const crowded = ['.concurrency-3.length-240.absence-200', '.length-5.absence-300', '.length-120.absence-180'];
