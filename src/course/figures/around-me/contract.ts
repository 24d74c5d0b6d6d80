import { drag, fill, flip, option, press, tap, type Gesture } from '../testing/contract.ts';

export const gestures: readonly Gesture[] = [
  press('View ann'),
  flip('Clamp'),
  tap('gus'),
  drag('Window'),
  option(fill('Players on each side', 6)),
  flip('Clamp'),
  option(fill('Players on each side', 2)),
  option(flip('Change score between reads')),
  option(press('Lua script')),
];

export const goals = { missing: '1.open-bob', 'in-between': '1.scores-yes', together: '1.scores-yes.way-script' };

export const crowded = [
  '.open-ann',
  '.open-ann.side-6',
  '.open-bob.side-4',
  '.scores-yes',
  '.way-clamped.open-ann',
  '.open-gus.scores-yes.way-script',
];
