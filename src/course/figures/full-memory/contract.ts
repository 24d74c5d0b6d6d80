import { option, press, type Gesture } from '../testing/contract.ts';

export const gestures: readonly Gesture[] = [
  press('Add 4 jobs'),
  option(press('allkeys-lru')),
  press('Add 4 jobs'),
  press('Run invoice'),
  press('4'),
  press('Clean up'),
];

export const goals = {
  steady: '1.keep-4.add.add.add.add.add',
  recover: '1.add.keep-4.finish-invoice',
};

export const crowded = [
  '.add',
  '.add.add',
  '.policy-allkeys_2dlru.add.add.finish-invoice',
  '.policy-volatile_2dlru.add',
  '.finish-refund.clean.add',
];
