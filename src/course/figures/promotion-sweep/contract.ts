import { drag, fill, flip, option, press, type Gesture } from '../testing/contract.ts';

export const gestures: readonly Gesture[] = [
  press('Sweep'),
  press('Sweep'),
  press('Start again'),
  drag('Batch size'),
  option(press('now × 4096')),
  option(fill('LIMIT', 7)),
  press('Sweep'),
  flip('2500 jobs'),
  press('Sweep'),
];

export const goals = { drained: '1.backlog-many.sweep.sweep.sweep', missed: '1.bound-first.sweep.sweep.sweep' };

export const crowded = [
  `.limit-1${'.sweep'.repeat(6)}`,
  '.bound-first.sweep.sweep',
  '.now-1706649000003.limit-1000.sweep',
  '.backlog-many.sweep',
  `.backlog-many.limit-1${'.sweep'.repeat(3)}`,
];
