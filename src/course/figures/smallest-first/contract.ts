import { drag, press, type Gesture } from '../testing/contract.ts';

export const gestures: readonly Gesture[] = [
  (figure) => figure.getByRole('slider', { name: 'Score of password' }).press('Home'),
  press('Run next job'),
  press('Run next job'),
  drag('Score of report'),
];

export const goals = { 'jump-ahead': '1.score-password-1.run' };
