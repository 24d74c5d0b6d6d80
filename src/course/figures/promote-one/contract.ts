import { press, tap, type Gesture } from '../testing/contract.ts';

export const gestures: readonly Gesture[] = [
  press('Promote alert'),
  press('Promote alert'),
  press('Start again'),
  tap('report'),
  press('Promote all'),
];

export const goals = { twice: '1.promote-alert.promote-alert', 'all-early': '1.all' };

export const crowded = [
  '.all',
  '.promote-report.promote-alert.promote-digest.promote-resize.promote-resize',
  '.promote-bill',
];
