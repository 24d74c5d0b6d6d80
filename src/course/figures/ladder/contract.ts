import { drag, option, press, type Gesture } from '../testing/contract.ts';

export const gestures: readonly Gesture[] = [
  press('Prioritise backup'),
  drag('Priority of digest'),
  press('Take next'),
  option(press('Add a job with priority 4')),
  press('Add urgent'),
];

export const goals = { 'backup-next': '1.change-backup-1.move-welcome-2.move-digest-2' };

export const crowded = [
  '.enqueue-1'.repeat(9),
  '.change-digest-2097151.change-welcome-9.pop.add-3',
  `${'.pop'.repeat(5)}.enqueue-4`,
  '.move-backup-1',
  `.change-backup-1${'.enqueue-1'.repeat(3)}`,
];
