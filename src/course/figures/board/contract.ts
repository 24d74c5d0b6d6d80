import { press, tap, type Gesture } from '../testing/contract.ts';

export const gestures: readonly Gesture[] = [press('Give eve 10 points'), tap('dan'), press('Add player'), tap('gus')];

export const goals = { 'from-last': '1.score-fay.score-fay.score-fay.score-fay' };

export const crowded = [
  '.score-eve',
  '.score-gus.score-hal.score-gus',
  '.score-ann'.repeat(12) + '.score-eve',
  '.score-gus.score-hal.score-eve.score-dan',
];
