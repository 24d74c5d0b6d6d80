import { fill, flip, option, press, type Gesture } from '../testing/contract.ts';

export const gestures: readonly Gesture[] = [
  press('Race'),
  flip('Check reply'),
  press('Step worker B'),
  option(press('Try every order')),
  flip('Check reply'),
  option(fill('Number of workers', 3)),
  press('Step worker C'),
  press('Race'),
  option(press('Try every order')),
];

export const goals = {
  lucky: '1.turn-0.turn-0.finish',
  'three-times': '1.workers-3.finish',
};

export const crowded = ['.workers-3.jobs-2.finish', '.jobs-2.rule-obey.finish', '.rule-script.finish'];
