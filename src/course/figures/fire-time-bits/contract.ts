import { drag, fill, option, press, type Gesture } from '../testing/contract.ts';

export const gestures: readonly Gesture[] = [
  press('1 ms later'),
  press('1 ms later'),
  option(press('Jump to 2040')),
  press('Earlier'),
  drag('Due time of report'),
  option(fill('Earlier jobs with this due time', 4095)),
  option(press('Yes')),
];

export const goals = { 'last-slot': '1.before-4095' };

export const crowded = ['.before-4095.later-there', '.overflow.later-there', '.due-0'];
