import { drag, option, press, type Gesture } from '../testing/contract.ts';

export const gestures: readonly Gesture[] = [
  press('Next day'),
  drag('now'),
  option(press('Unset (UTC)')),
  press('Next run'),
  option(press('October')),
];

export const goals = { eight: '1.change-october.day', eleven: '1.zone-utc.day' };
