import { drag, option, press, type Gesture } from '../testing/contract.ts';

export const gestures: readonly Gesture[] = [
  press('Finish job'),
  option(press('Add a job')),
  drag('now'),
  press('Finish job'),
  option(press('Add a job with lifo')),
];

export const goals = {
  'all-wait': '1.prioritize-report-0.prioritize-alert-0.clock-11.next',
};

export const crowded = [
  '.clock-0',
  '.clock-20',
  '.clock-12.sweep',
  '.clock-12.next',
  `${'.add-3-fifo'.repeat(4)}.clock-9`,
  `${'.add-3-fifo'.repeat(4)}.clock-20.next`,
  `${'.add-0-fifo'.repeat(4)}.clock-20.next`,
];
