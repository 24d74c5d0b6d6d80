import { option, press, type Gesture } from '../testing/contract.ts';

export const gestures: readonly Gesture[] = [
  press('ZPOPMIN'),
  press('ZPOPMIN'),
  press('Add urgent'),
  option(press('Add a job with priority 2')),
  option(press('Add a job with priority 2')),
  option(press('Add a job with priority 2')),
  press('ZPOPMIN'),
  press('ZPOPMIN'),
  press('Busy day'),
];

export const goals = { starve: '1.add-1.add-2.pop.pop.pop.pop.pop.pop', 'in-between': '1.pop.pop.pop.add-1.pop' };

export const crowded = [
  '.add-1'.repeat(12),
  '.add-3'.repeat(4) + '.pop'.repeat(4),
  '.busy'.repeat(3),
  '.pop'.repeat(5),
  `${'.add-2'.repeat(3)}.pop.pop.add-1`,
];
