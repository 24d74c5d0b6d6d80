import { press, type Gesture } from '../testing/contract.ts';

export const gestures: readonly Gesture[] = [
  press('Take the next job'),
  press('Take the next job'),
  press('Add a job with no priority'),
  press('Add priority 1 job'),
  press('Add priority 1 job'),
  press('Take the next job'),
];

export const goals = { 'starve-urgent': '1.add-0.add-0.pop.pop.pop', 'from-one': '1.pop.pop.pop.pop.pop.pop' };
