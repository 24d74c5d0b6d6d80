import { expect, test } from 'vitest';
import { runProgram } from '#engine/runtime/record/testing/run-program.ts';
import { busyShare, columnsOf, findCrowds, meansFrom } from './density.ts';
import { processRows } from './layout.ts';

test('weighs each span by its length', () => {
  expect(meansFrom([{ from: -5, to: 5 }, { from: 10, to: 12.5 }, { from: 15 }], [0, 10, 20])).toEqual([0.5, 0.75, 1]);
});

test('draws a worker with a brief job every second as almost idle, until the view is close enough for bars', async () => {
  const run = await runProgram([`await queue.upsertJobScheduler('tick', { every: 1000 }); work(() => sleep(1));`]);
  const { attempts } = processRows(run)[0]!;
  const crowds = findCrowds(attempts, 1000);
  expect(crowds.map((crowd) => crowd.attempts)).toEqual([attempts]);
  for (const column of columnsOf(crowds[0]!, 1000)) expect(busyShare(column)).toBeCloseTo(0.002, 2);
  expect(findCrowds(attempts, 10)).toEqual([]);
});
