import { expect, test } from 'vitest';
import { roughTime } from '#engine/runtime/explain/labels.ts';
import { runProgram } from '#engine/runtime/record/testing/run-program.ts';
import { needsClock } from './clock.ts';
import { describeNextDue, phasesOf, reachedDueTime } from './due.ts';
import { activePeriod } from './layout.ts';

test.each([
  // Connecting takes a few ms, which would count towards the first job's delay.
  ['await sleep(50); await add({ delay: 2000 }); await sleep(8000); work();', ['delayed 2 s', 'overdue 6 s'], true],
  ['await add({ delay: 2000 }); work();', ['delayed 2 s'], true],
  ['const job = await add({ delay: 9000 }); await sleep(4000); await job.promote();', ['delayed 4 s'], false],
])('splits a delay at its due time: %s', async (source, expected, hasMark) => {
  const { result } = await runProgram([source]);
  const span = result.record.jobs[0]!.spans[0]!;
  expect(phasesOf(span, result.endedAt).map(({ look, from, to }) => `${look} ${roughTime(to! - from)}`)).toEqual(
    expected,
  );
  expect(reachedDueTime(span, result.endedAt) !== undefined).toBe(hasMark);
});

test('opens on the due time of a job that no worker promotes', async () => {
  const run = await runProgram(['await add(); await sleep(100); await add({ delay: 2000 });']);
  expect(activePeriod(run)[1]).toBeGreaterThan(3000);
  expect(describeNextDue(run)).toBeUndefined();
  expect(needsClock(run)).toBe(false);
});

test('gives the clock time of a schedule that is due after the run', async () => {
  const run = await runProgram([`await queue.upsertJobScheduler('nightly', { pattern: '30 2 * * *' }); work();`]);
  expect(needsClock(run)).toBe(true);
  expect(describeNextDue(run)).toBe(
    '`nightly` is due on Wed 31 Jan 2024, 02:30 UTC, which is 5 h 28 min after the run ends.',
  );
});
