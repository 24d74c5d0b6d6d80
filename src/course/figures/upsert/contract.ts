import { drag, flip, option, press, type Gesture } from '../testing/contract.ts';

export const gestures: readonly Gesture[] = [
  press('Boot a server'),
  option(press('every 60 min')),
  press('Boot a server'),
  drag('now'),
  press('Finish job'),
  option(flip('Queue paused')),
];

export const goals = {
  lost: '1.clock-60.boot',
  survives: '1.code-hour.boot.clock-45.boot',
  duplicate: '1.pause-paused.clock-45.ask.boot',
};

export const crowded = ['.fleet.deploy', '.deploy.clock-100.ask', '.pause-paused.clock-45.ask.boot'];
