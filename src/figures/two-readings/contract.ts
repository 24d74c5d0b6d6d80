import { flip, option, press, type Gesture } from '../testing/contract.ts';

export const gestures: readonly Gesture[] = [
  press('Take next'),
  flip('Score by priority'),
  press('Take reset'),
  option(press('200')),
];

export const goals = { 'reset-first': '1.reading-prioritized.take' };
