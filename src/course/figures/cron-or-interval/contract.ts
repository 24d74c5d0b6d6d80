import { drag, flip, option, press, type Gesture } from '../testing/contract.ts';

export const gestures: readonly Gesture[] = [
  press('Next day'),
  press('Next day'),
  option(press('Unset (UTC)')),
  press('Start again'),
  drag('now'),
  press('Next run'),
  option(flip('Show the 02:30 backup')),
  option(press('October')),
];

export const goals = { eight: '1.change-october.day', eleven: '1.zone-utc.day' };

export const crowded = ['.day.day', '.change-october.zone-utc.backup-shown.now-120'];
