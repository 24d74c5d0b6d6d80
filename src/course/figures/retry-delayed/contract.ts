import { drag, press, type Gesture } from '../testing/contract.ts';

export const gestures: readonly Gesture[] = [press('Fail the job'), drag('Failure time'), drag('Backoff')];

export const goals = { first: '1.time-4', last: '1.time-24.backoff-28' };

export const crowded = ['.fail', '.time-1.backoff-1', '.time-5', '.time-24.backoff-36', '.time-10.backoff-5'];
