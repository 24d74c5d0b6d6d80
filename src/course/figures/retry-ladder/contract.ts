import { drag, press, type Gesture } from '../testing/contract.ts';

export const gestures: readonly Gesture[] = [
  press('Run all three'),
  drag('Outage length'),
  press('Step through the queue'),
  press('Step through the queue'),
  press('Exponential'),
  press('Step through the queue'),
];

export const goals = { 'fixed-wins': '1.outage-1500', delayed: '1.backoff-exponential.outage-3500' };

export const crowded = [
  '.race',
  '.outage-100',
  '.outage-4000',
  '.step',
  '.take.take',
  '.backoff-exponential.fail',
  '.backoff-fixed.step.step.step.step.step.step.step.step.step',
];
