import { drag, option, press, type Gesture } from '../testing/contract.ts';

export const gestures: readonly Gesture[] = [
  press('Kill worker A'),
  drag('When worker A is interrupted'),
  press('Freeze'),
  option(press('60 s')),
  press('Send SIGTERM'),
];

export const goals = {
  'quick-recovery': '1.kill.at-20',
  overlap: '1.freeze.at-10',
  'survive-freeze': '1.freeze.lock-60',
};

export const crowded = [
  '.at-2',
  '.at-38',
  '.freeze.at-2',
  '.freeze.at-38',
  '.sigterm',
  '.at-2.lock-10.interval-10',
  '.at-38.lock-60',
];
