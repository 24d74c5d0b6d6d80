import { fill, flip, option, press, type Gesture } from '../testing/contract.ts';

export const gestures: readonly Gesture[] = [
  press('Step worker B'),
  press('Race'),
  flip('Check reply'),
  press('Clear'),
  option(fill('Number of workers', 3)),
  press('Step worker C'),
  option(press('Try every order')),
];

export const goals = {
  twice: '1.turn-0.turn-1.turn-1.turn-0',
  lucky: '1.turn-0.turn-0.finish',
  'three-times': '1.workers-3.finish',
};
