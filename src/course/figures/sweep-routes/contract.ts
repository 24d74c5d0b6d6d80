import { choose, drag, option, press, type Gesture } from '../testing/contract.ts';

export const gestures: readonly Gesture[] = [
  press('Finish job'),
  press('Finish job'),
  press('Start again'),
  option(press('Add a job')),
  option(choose('Give digest', 'priority 1')),
  drag('now'),
  press('Sweep'),
  option(press('Add a job with lifo')),
];

export const goals = {
  overdue: '1.finish.clock-12',
  'one-each': '1.sweep.clock-8.sweep',
  'all-wait': '1.prioritize-report-0.prioritize-alert-0.clock-11.sweep',
};

export const crowded = [
  '.clock-0',
  '.clock-20',
  '.clock-12.sweep',
  `${'.add-3-fifo'.repeat(4)}.clock-9`,
  `${'.add-3-fifo'.repeat(4)}.clock-20.sweep`,
  `${'.add-0-fifo'.repeat(4)}.clock-20.sweep`,
];
