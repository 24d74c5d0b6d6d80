import { flip, press, type Gesture } from '../testing/contract.ts';

export const gestures: readonly Gesture[] = [
  press('Try next'),
  flip('Idempotent'),
  press('LMOVE, crash after the charge'),
  press('ZREM, crash before the charge'),
];

export const goals = {
  lost: '1.method-zrem',
  'paid-but-stuck': '1.method-lmove.crash-2',
  'harmless-repeat': '1.crash-2.idempotent-on',
};
