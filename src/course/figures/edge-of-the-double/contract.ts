import { drag, flip, option, press, type Gesture } from '../testing/contract.ts';

export const gestures: readonly Gesture[] = [press('Priority + 1'), drag('Priority'), option(flip('Counter at 2³²'))];

export const goals = { wrap: '1.overflow' };

export const crowded = ['.next', '.overflow.next', '.reach-6.tier-2097155'];
