/** Vitest loads this before every test file, so that a file which leaves something behind fails in any order. */
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, expect } from 'vitest';
import { watchForLeaks } from './leaks.ts';

/** How long a server or a process that was told to close may take to do so, in ms. */
const CLOSING_TIME = 5000;

const listLeaks = watchForLeaks();
// Taken now, in case the file leaves fake timers installed.
const wait = sleep;

// Hooks run in reverse order, so this follows the file's own clean-up.
afterAll(async () => {
  let leaks = listLeaks();
  for (let waited = 0; leaks.length > 0 && waited < CLOSING_TIME; waited += 10) {
    await wait(10);
    leaks = listLeaks();
  }
  if (leaks.length > 0)
    throw new Error(`${expect.getState().testPath} did not clean up: ${leaks.join('; ')}. See docs/testing.md.`);
});
