import { press, type Gesture } from '../testing/contract.ts';

export const gestures: readonly Gesture[] = [
  press('Add job'),
  press('Take next job'),
  press('Fail'),
  press('Take next job'),
];

export { SOLUTIONS as goals } from './solutions.ts';
