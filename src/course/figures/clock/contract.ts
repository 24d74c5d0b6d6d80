import { drag, fill, option, press, type Gesture } from '../testing/contract.ts';

export const gestures: readonly Gesture[] = [
  press('Play'),
  option(press('EchoMQ scores')),
  option(fill('now, in Unix seconds', 1_706_648_640)),
  press('Claim due jobs'),
  option(fill('now, in Unix seconds', 1_706_648_700)),
  drag('now'),
  drag('Due time of survey'),
  option(press('Crashed')),
  press('Play'),
  option(press('10,000')),
];

export const goals = {
  'four-due': '1.now-1706648640',
  'sleep-90': '1.now-1706648550',
  overtake: '1.move-backup-1706648500.claim',
};
