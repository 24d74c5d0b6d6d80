import { drag, press, type Gesture } from '../testing/contract.ts';

export const gestures: readonly Gesture[] = [drag('Score of password'), press('Run next job'), drag('Score of report')];

export const goals = { 'jump-ahead': '1.score-password-1.run' };
