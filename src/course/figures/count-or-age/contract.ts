import { drag, press, type Gesture } from '../testing/contract.ts';

export const gestures: readonly Gesture[] = [
  press('Kill the worker'),
  drag('Threshold of the count alert'),
  drag('Threshold of the age alert'),
  press('Start again'),
];

export const goals = { 'count-catches': '1.kill.count-2', 'fast-and-quiet': '1.kill.count-32.age-35' };

export const crowded = ['.kill', '.kill.count-1.age-5', '.kill.count-34.age-150', '.kill.now-200'];
