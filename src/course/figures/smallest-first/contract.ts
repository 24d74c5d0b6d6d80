import { drag, press, type Gesture } from '../testing/contract.ts';

export const gestures: readonly Gesture[] = [
  (figure) => figure.getByRole('slider', { name: 'Score of password' }).press('Home'),
  press('Run next job'),
  press('Run next job'),
  drag('Score of report'),
];

export const goals = { 'jump-ahead': '1.score-password-1.run' };

export const crowded = [
  '.score-password-1.score-backup-1.score-report-1',
  `${'.run'.repeat(4)}.score-password-10`,
  '.score-newsletter-10.score-backup-10',
];
