import { drag, press, type Gesture } from '../testing/contract.ts';

export const gestures: readonly Gesture[] = [
  press('Kill the worker'),
  drag('Threshold of the count alert'),
  drag('Threshold of the age alert'),
  press('Start again'),
];

export const goals = { 'count-catches': '1.kill.count-2', 'fast-and-quiet': '1.kill.count-32.age-35' };
