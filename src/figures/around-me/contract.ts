import { fill, flip, option, press, tap, type Gesture } from '../testing/contract.ts';

export const gestures: readonly Gesture[] = [
  press('View ann'),
  option(fill('Players on each side', 6)),
  flip('Clamp start to 0'),
  option(fill('Players on each side', 2)),
  tap('eve'),
  option(flip('Change score between reads')),
  option(press('Lua script')),
];

export const goals = { missing: '1.open-bob', 'in-between': '1.scores-yes', together: '1.scores-yes.way-script' };
