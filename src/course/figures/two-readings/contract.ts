import { option, press, type Gesture } from '../testing/contract.ts';

export const gestures: readonly Gesture[] = [
  press('Use priority'),
  press('Take next'),
  press('Use time'),
  press('Take next'),
  press('Take next'),
  press('Take next'),
  option(press('200')),
];

export const goals = { 'reset-first': '1.reading-prioritized.take' };

export const crowded = [
  '.reading-prioritized',
  '.reading-prioritized.take.take.reading-delayed',
  '.take.reading-prioritized',
  '.wait'.repeat(6),
  '.jobs-crowd.take',
  '.jobs-crowd.reading-prioritized.take',
];
