import { drag, fill, option, press, type Gesture } from '../testing/contract.ts';

export const gestures: readonly Gesture[] = [
  press('Claim due jobs'),
  option(fill('now, in Unix seconds', 1_706_648_640)),
  option(press('EchoMQ scores')),
  drag('Due time of survey'),
  option(press('10,000')),
  drag('now'),
];

export const goals = {
  'four-due': '1.now-1706648640',
  'sleep-90': '1.now-1706648550',
  overtake: '1.move-backup-1706648500.claim',
};
