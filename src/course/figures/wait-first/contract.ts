import { option, press, type Gesture } from '../testing/contract.ts';

export const gestures: readonly Gesture[] = [
  press('Take next'),
  press('Take next'),
  press('Add to wait'),
  option(press('Add a priority 1 job')),
  option(press('Add a priority 1 job')),
  press('Take next'),
];

export const goals = { 'starve-urgent': '1.add-0.add-0.pop.pop.pop', 'from-one': '1.pop.pop.pop.pop.pop.pop' };

export const crowded = [
  '.add-0'.repeat(6),
  `${'.pop'.repeat(4)}.add-4.add-0`,
  '.pop'.repeat(4),
  `.add-0${'.pop'.repeat(5)}`,
  `.add-0.add-0${'.pop'.repeat(5)}`,
  '.pop'.repeat(6),
  `${'.add-1'.repeat(5)}${'.pop'.repeat(5)}.add-0.add-0`,
];
