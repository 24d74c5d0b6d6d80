import { drag, flip, press, type Gesture } from '../testing/contract.ts';

export const gestures: readonly Gesture[] = [drag('Priority'), press('Priority + 1'), flip('Counter at 2³²')];

export const goals = { 'first-tie': '1.tier-2097152', wrap: '1.wrap' };
