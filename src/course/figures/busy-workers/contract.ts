import { flip, press, type Gesture } from '../testing/contract.ts';

export const gestures: readonly Gesture[] = [
  flip('Random arrivals'),
  press('Shuffle'),
  press('Play'),
  flip('Random arrivals'),
];

export const crowded = [
  '.topic-workers.workers-3',
  '.topic-priorities.priorities-on',
  `.topic-priorities.priorities-on${'.shuffle'.repeat(6)}`,
];
