import { fill, flip, option, press, tap, type Gesture } from '../testing/contract.ts';

export const gestures: readonly Gesture[] = [
  press('View ann'),
  option(fill('Players on each side', 6)),
  option(press('Clamped')),
  option(fill('Players on each side', 2)),
  tap('eve'),
  flip('Score mid-read'),
];

export const goals = { missing: '1.open-bob', 'in-between': '1.scores-yes', together: '1.scores-yes.way-script' };
