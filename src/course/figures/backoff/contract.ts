import { drag, fill, flip, option, press, type Gesture } from '../testing/contract.ts';

export const gestures: readonly Gesture[] = [
  press('Run'),
  flip('Cap the delay'),
  drag('Outage length'),
  option(fill('Base delay, in ms', 60_000)),
];

export const goals = { hours: '1.delay-300000', days: '1.attempts-21' };

export const crowded = [
  '.run',
  '.cap-on',
  '.cap-on.outage-30000',
  '.outage-500',
  '.outage-15000',
  '.outage-32000',
  '.attempts-2.run',
  '.attempts-20.outage-345600000',
  '.attempts-20.outage-345600000.cap-on',
  '.attempts-21.delay-600000.run',
];
