import { choose, option, press, type Gesture } from '../testing/contract.ts';

export const gestures: readonly Gesture[] = [
  press('Run the script'),
  option(choose('KEYS[4] should be meta', 'meta')),
  press('Run the script'),
];

export const goals = {
  tier: '1.swap-4-8.swap-5-8.swap-7-8.swap-6-9.run',
  silent: '1.prioritized-7.meta-4.alert-6.run',
};

export const crowded = [
  '.run',
  '.wait-1.run',
  '.delayed-9.run',
  '.delayed-5',
  '.prioritized-7.meta-4.alert-6.run',
  '.swap-4-8.run',
];
