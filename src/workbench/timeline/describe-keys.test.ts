import { expect, test } from 'vitest';
import { KeyReplay } from '#engine/runtime/record/key-replay.ts';
import { runProgram } from '#engine/runtime/record/testing/run-program.ts';
import { describeLane } from './describe-keys.ts';

test.each([500, 5000])('a delayed job’s card gives its due time as a moment of the run, at %d ms', async (at) => {
  const { spec, result } = await runProgram([
    'await add({ delay: 2000 }); await add({ delay: 110_500 }); await sleep(6000);',
  ]);
  const { queue } = result.record.jobs[0]!;
  const db = new KeyReplay(result.record.writes, spec.startTime).seek(at, Infinity)!;
  const { cards } = describeLane(db, `${queue}:delayed`, new Set([queue]), spec.startTime, at);
  expect(cards.map(({ detail }) => detail)).toEqual(['due at 2 s', 'at 1 min 50.5 s']);
});
