import { choose, press, type Gesture } from '../testing/contract.ts';

export const gestures: readonly Gesture[] = [press('Next query'), choose('Find', 'the lowest user (pop)')];

export const goals = { nobody: '1.all-time' };
