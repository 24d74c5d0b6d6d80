import { choose, fill, option, press, type Gesture } from '../testing/contract.ts';

export const gestures: readonly Gesture[] = [
  press('Poll more'),
  option(choose('Longest sleep', '20')),
  option(press('Add a job')),
  option(fill('Poll interval', 24_000)),
  option(press('No')),
  press('Poll less'),
];

export const goals = { 'punctual-poller': '1.poll-100', 'late-sleeper': '1.marker-off.add-3' };

export const crowded = ['.poll-10.add-3.add-11.add-50.add-2', '.poll-59999.sleep-60.marker-off.add-1'];
