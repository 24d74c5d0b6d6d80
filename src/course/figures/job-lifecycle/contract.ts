import { flip, press, type Gesture } from '../testing/contract.ts';

export const gestures: readonly Gesture[] = [
  press('Next step'),
  press('Next step'),
  press('Next step'),
  flip('priority'),
  press('Next step'),
  press('Next step'),
  press('Throw error'),
];

export const goals = {
  fail: '1.next.next.throw.next.next.throw',
  'skip-wait': '1.toggle-priority.next.next.next',
  'delayed-by-retry': '1.toggle-delay.next.throw',
};

export const crowded = ['.toggle-priority.next', '.next.next.throw.next.next.throw'];
