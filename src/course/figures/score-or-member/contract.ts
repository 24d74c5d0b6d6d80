import { choose, fill, option, press, type Gesture } from '../testing/contract.ts';

export const gestures: readonly Gesture[] = [
  press('Try the next case'),
  option(fill('Last user', 100)),
  press('Try the next case'),
  option(choose('Find', 'all users, 21:01 to 21:04')),
  option(choose('Find', 'names starting with “lo”')),
  option(choose('Find', 'the lowest user (pop)')),
];

export const goals = { nobody: '1.all-time' };

export const crowded = ['.all-names', '.all-time', '.all-pop.all-pop', '.range-100-1'];
