import { option, press, type Gesture } from '../testing/contract.ts';

export const gestures: readonly Gesture[] = [
  press('Retry the jobs'),
  (figure) => figure.getByRole('slider', { name: 'Jitter' }).press('Home'),
  option(press('Pick new random delays')),
  (figure) => figure.getByRole('slider', { name: 'Jitter' }).press('PageUp'),
  option(press('2 s')),
];

export const goals = { spread: '1.jitter-70', half: '1.delay-2000.jitter-50' };

export const crowded = ['.play', '.jitter-0', '.jitter-5', '.jitter-50', '.delay-2000.jitter-10'];
