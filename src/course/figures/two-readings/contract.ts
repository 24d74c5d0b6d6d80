import { option, press, type Gesture } from '../testing/contract.ts';

export const gestures: readonly Gesture[] = [
  press('Score by priority'),
  press('Take next'),
  press('Score by time'),
  press('Take next'),
  press('Take next'),
  press('Wait, then take'),
  option(press('200')),
];

export const goals = { 'reset-first': '1.reading-prioritized.take' };
