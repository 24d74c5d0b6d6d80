import { expect, test } from 'vitest';
import { runProgram } from '#engine/runtime/record/testing/run-program.ts';
import { holdRows } from './holds.ts';

test('gives pauses and rate limits their own rows, without the pause inside obliterate()', async () => {
  const { result } = await runProgram([
    `await queue.obliterate(); await sleep(100);
    await queue.pause(); await add(); await add(); await sleep(1000); await queue.resume();
    work(async () => {}, { limiter: { max: 1, duration: 1000 } });`,
  ]);
  const rows = holdRows(result.record);
  expect(rows.map(([first]) => first!.kind)).toEqual(['paused', 'rate-limited']);
  expect(rows[0]).toHaveLength(1);
});
