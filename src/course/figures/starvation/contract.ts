import { drag, option, press, type Gesture } from '../testing/contract.ts';

export const gestures: readonly Gesture[] = [
  press('Play an hour'),
  drag('High-priority arrivals'),
  option(press('Ageing')),
  press('Play an hour'),
];

export const goals = {
  'spare-capacity': '1.hour.high-7',
  'idle-worker': '1.hour.hour.low-1',
  'everyone-waits': '1.hour.hour.hour.low-6',
};
