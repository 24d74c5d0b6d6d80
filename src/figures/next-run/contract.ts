import { press, tap, type Gesture } from '../testing/contract.ts';

export const gestures: readonly Gesture[] = [
  tap('repeat:report:1706648400000'),
  press('Next run'),
  press('Delete job'),
  press('Next run'),
  press('Redeploy'),
];

export const goals = { stopped: '1.take.remove.take', revived: '1.remove.take.declare' };
