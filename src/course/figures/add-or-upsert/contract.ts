import { press, type Gesture } from '../testing/contract.ts';

export const gestures: readonly Gesture[] = [press('Deploy'), press('Start again'), press('Deploy')];

export const crowded = ['.deploy'];
