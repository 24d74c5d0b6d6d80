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
