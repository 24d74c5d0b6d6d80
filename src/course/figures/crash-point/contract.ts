import { drag, flip, option, press, type Gesture } from '../testing/contract.ts';

export const gestures: readonly Gesture[] = [
  press('Crash worker A'),
  flip('Idempotency key'),
  option(press('LMOVE')),
  drag('Where worker A crashes'),
  option(press('Next crash point')),
];

export const goals = {
  lost: '1.method-zrem',
  'paid-but-stuck': '1.method-lmove.crash-2',
  'harmless-repeat': '1.crash-2.idempotent-on',
};

export const crowded = ['.next', '.crash-0', '.crash-3', '.method-zrem', '.try-lmove-2', '.crash-2.idempotent-on'];
