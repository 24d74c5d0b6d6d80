import { press, tap, type Gesture } from '../testing/contract.ts';

export const gestures: readonly Gesture[] = [
  press('Next run'),
  press('Next run'),
  tap('repeat:report:1706655600000'),
  press('Next run'),
  press('Redeploy'),
];

export const goals = { stopped: '1.take.remove.take', revived: '1.remove.take.declare' };

export const crowded = ['.take'.repeat(5), `.remove${'.take'.repeat(6)}.declare`, '.take.remove.take.declare.take'];
