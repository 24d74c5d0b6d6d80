import { flip, press, type Gesture } from '../testing/contract.ts';

export const gestures: readonly Gesture[] = [flip('Random arrivals'), press('Shuffle'), flip('Random arrivals')];

export const crowded = [
  '.open-workers.workers-3',
  '.open-priorities.priorities-on',
  `.open-priorities.priorities-on${'.shuffle'.repeat(6)}`,
];
