import { drag, press, type Gesture } from '../testing/contract.ts';

export const gestures: readonly Gesture[] = [
  press('Move dan up'),
  press('Move dan up'),
  drag('eve’s points'),
  press('Start again'),
  drag('ann’s points'),
];

export const goals = { outright: '1.raise.raise.ann-100' };

export const crowded = ['.dan-95', '.ann-100.bob-100.cat-0.dan-0', '.bob-95.cat-95.dan-95.eve-95', '.dan-35.eve-35'];
