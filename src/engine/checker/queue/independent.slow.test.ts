/** A model wrote the fixtures from the steps' rules alone. Each name starts with the steps it should pass (model-labelled). */
import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { checkQueue } from './check-queue.ts';
import { STEP_COUNT } from './steps.ts';

const FOLDER = new URL('fixtures/independent/', import.meta.url);

// The longest search needs most of the default minute when the cores are shared.
test.each(readdirSync(FOLDER))('%s', { timeout: 240_000 }, async (name) => {
  const source = readFileSync(new URL(name, FOLDER), 'utf8');
  const { stepsPassed, failure } = await checkQueue({ file: { name, source }, lastStep: STEP_COUNT });
  expect(stepsPassed, failure?.message).toBe(Number(name[0]));
  // A mistake must be caught in a run, and not merely for lacking a later step's function.
  expect(failure?.trace !== undefined).toBe(stepsPassed < STEP_COUNT);
});
