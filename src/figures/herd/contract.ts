import { drag, flip, option, press, type Gesture } from '../testing/contract.ts';

export const gestures: readonly Gesture[] = [
  flip('Jitter'),
  press('Run again'),
  drag('Earliest retry'),
  option(press('2 s')),
];

export const goals = { spread: '1.jitter-70', half: '1.delay-2000.jitter-50' };
