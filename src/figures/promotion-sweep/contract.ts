import { drag, fill, flip, option, press, type Gesture } from '../testing/contract.ts';

export const gestures: readonly Gesture[] = [
  drag('Batch size'),
  press('Sweep'),
  option(fill('LIMIT', 7)),
  option(press('now × 4096')),
  flip('2500 jobs'),
  press('Sweep'),
];

export const goals = { drained: '1.backlog-many.sweep.sweep.sweep', missed: '1.bound-first.sweep.sweep' };
