import { drag, press, type Gesture } from '../testing/contract.ts';

export const gestures: readonly Gesture[] = [
  press('Step'),
  press('Run all attempts'),
  drag('Outage length'),
  press('Exponential backoff'),
  press('Step'),
];

export const goals = { 'fixed-wins': '1.outage-1500', delayed: '1.backoff-exponential.outage-3500' };
