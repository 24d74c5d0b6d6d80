import { expect, test } from 'vitest';
import { printInNode, PROGRAMS, TIME_ZONE } from '../testing/node-programs.ts';
import { runSource } from '../testing/run-source.ts';

test.each(Object.entries(PROGRAMS))('prints what Node prints: %s', async (_, source) => {
  const { printed, errors } = await runSource(source, { timeZone: TIME_ZONE });
  expect(errors).toEqual([]);
  expect(printed).toEqual(printInNode(source));
});
