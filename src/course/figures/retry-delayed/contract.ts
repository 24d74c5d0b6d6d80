import { drag, press, type Gesture } from '../testing/contract.ts';

export const gestures: readonly Gesture[] = [press('Fail the job'), drag('Failure time'), drag('Backoff')];

export const goals = { first: '1.time-4', last: '1.time-24.backoff-28' };
