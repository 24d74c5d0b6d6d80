import { drag, press, type Gesture } from '../testing/contract.ts';

const dragTo =
  (job: string, us: number): Gesture =>
  (figure) =>
    figure.getByRole('slider', { name: `Arrival time of ${job}` }).fill(String(us));

export const gestures: readonly Gesture[] = [
  press('Move them apart'),
  dragTo('ant', 1800),
  dragTo('yak', 1200),
  drag('Arrival time of ant'),
];

export const goals = { 'told-apart': '1.first-980.second-1020', 'far-tie': '1.first-10.second-990' };

export const crowded = ['.first-0.second-0', '.first-2999.second-2990'];
