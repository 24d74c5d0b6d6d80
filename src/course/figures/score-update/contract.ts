import { drag, option, press, type Gesture } from '../testing/contract.ts';

export const gestures: readonly Gesture[] = [
  press('Write next result'),
  press('Write next result'),
  option(press('Best + time')),
  press('Write next result'),
  press('Write next result'),
  option(drag('Points in the latest result')),
  press('Start again'),
];

export const goals = { earliest: '1.write-3.write-4.write-5.write-6.rule-timed' };

export const crowded = [
  '.write-3',
  '.write-3.points-0',
  '.write-3.write-4.write-5.write-6.rule-timed',
  '.points-100.write-5.points-100.write-6.points-100',
  '.write-3.points-100.write-4.points-100.rule-timed',
];
