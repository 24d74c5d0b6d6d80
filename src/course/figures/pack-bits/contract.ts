import { drag, fill, option, press, type Gesture } from '../testing/contract.ts';

export const gestures: readonly Gesture[] = [
  press('Arrive 1500 jobs later'),
  drag('Arrival of mine'),
  option(fill('Priority', 1)),
  option(press('Use the largest values')),
];

export const goals = { collide: '1.counter-1004', 'urgent-last': '1.tier-1.counter-2500' };

export const crowded = [
  '.skip',
  '.skip.skip',
  '.counter-1000',
  '.tier-1.counter-2500',
  '.tier-3.skip',
  '.fill',
  '.tier-1.counter-4294967295',
  '.tier-99.counter-9999',
];
