import { press, type Gesture } from '../testing/contract.ts';

export const gestures: readonly Gesture[] = [
  press('Write next result'),
  press('Write 65 for cat'),
  press('Pick Best'),
  press('Pick Total'),
  press('Write next result'),
];

export const goals = {
  best: '1.write-3.write-4.write-5.write-6.rule-best',
  earliest: '1.write-3.write-4.write-5.write-6.rule-earliest',
};
