import { expect, test } from 'vitest';
import { runProgram } from '#engine/runtime/record/testing/run-program.ts';
import { activePeriod, peaksFrom, processRows } from './layout.ts';

test('fits the view to the activity', async () => {
  const [from, to] = activePeriod(await runProgram(['work(); await sleep(50_000); await add();']));
  expect(from / 1000).toBeCloseTo(50, 0);
  expect(to / 1000).toBeCloseTo(51, 0);
});

test('stacks concurrent jobs and ends them when their process dies', async () => {
  const run = await runProgram(
    ['await add(); await add(); work(undefined, { concurrency: 2 });', ''],
    [{ kind: 'kill', process: '0.js', at: 500 }],
  );
  expect(processRows(run)[0]!.attempts).toMatchObject([
    { slot: 0, to: 500 },
    { slot: 1, to: 500 },
  ]);
});

test('counts a burst that falls between two samples', () => {
  expect(peaksFrom([{ from: 2, to: 4 }, { from: 3, to: 4 }, { from: 4 }], [0, 10, 20])).toEqual([2, 1, 1]);
});
