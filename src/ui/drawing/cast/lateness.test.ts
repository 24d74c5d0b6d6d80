import { expect, test } from 'vitest';
import { stateOnceTaken, stateWhileWaiting } from './lateness.ts';

test.each([
  [-1, 'waiting', 'finished'],
  [0, 'ready', 'finished'],
  [1, 'late', 'late'],
  [15_000, 'late', 'late'],
  [135_000, 'starved', 'starved'],
])('a job that is %i ms late is %s, and %s once it is taken', (lateness, waiting, taken) => {
  expect([stateWhileWaiting(lateness), stateOnceTaken(lateness)]).toEqual([waiting, taken]);
});
