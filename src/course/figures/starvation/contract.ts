import { drag, option, press, type Gesture } from '../testing/contract.ts';

export const gestures: readonly Gesture[] = [
  press('Play an hour'),
  option(drag(/high-priority/)),
  press('Ageing'),
  press('Play an hour'),
  press('Separate queues'),
];

export const goals = {
  'spare-capacity': '1.hour.high-7',
  'idle-worker': '1.hour.high-7.policy-separate.high-14.low-1',
  'everyone-waits': '1.hour.policy-ageing.high-14.low-6.hour.hour',
};

export const crowded = [
  '.hour',
  '.high-14.low-6.now-720',
  '.policy-ageing.high-14.low-6.now-720',
  '.policy-separate.high-14.low-6.now-720',
  '.high-1.low-1.hour',
];
