import { press, tap, type Gesture } from '../testing/contract.ts';

export const gestures: readonly Gesture[] = [
  press('Add a job'),
  press('Add a job'),
  press('Add a job'),
  tap('survey'),
  press('Fill it up'),
  press('Add a job'),
  press('Add a job'),
  press('Add a job'),
  press('Add a job'),
];

export const goals = { hole: '1.add.remove-report.add', tie: '1.fill.add.add' };

export const crowded = ['.add'.repeat(9), `.fill${'.add'.repeat(8)}`];
