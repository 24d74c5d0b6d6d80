import { drag, flip, type Gesture } from '../testing/contract.ts';

export const gestures: readonly Gesture[] = [
  drag('Arrival time of yak'),
  drag('Arrival time of ant'),
  flip('INCR counter'),
];

export const goals = { 'told-apart': '1.second-1200', 'far-tie': '1.first-10.second-990' };
