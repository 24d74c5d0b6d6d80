import { option, press, type Gesture } from '../testing/contract.ts';

export const gestures: readonly Gesture[] = [
  press('Pop one job'),
  press('Pop one job'),
  press('Add urgent'),
  option(press('Add a job with priority 2')),
  option(press('Add a job with priority 2')),
  option(press('Add a job with priority 2')),
  press('Pop one job'),
  press('Pop one job'),
  press('Busy day'),
];

export const goals = { 'in-between': '1.pop.pop.pop.add-1.pop' };

export const crowded = [
  '.add-1'.repeat(12),
  '.add-3'.repeat(4) + '.pop'.repeat(4),
  '.busy'.repeat(3),
  '.pop'.repeat(5),
  '.pop'.repeat(6),
  `${'.pop'.repeat(5)}.add-1`,
  `.busy${'.pop'.repeat(4)}`,
  `.busy${'.pop'.repeat(5)}`,
  `${'.add-2'.repeat(3)}.pop.pop.add-1`,
  `${'.add-3'.repeat(10)}.add-1`,
];
