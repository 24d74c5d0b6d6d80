import { drag, press, type Gesture } from '../testing/contract.ts';

export const gestures: readonly Gesture[] = [
  press('Add a job with priority 2'),
  drag('Priority of digest'),
  press('Take next'),
];

export const goals = { 'behind-equals': '1.move-report-2' };
