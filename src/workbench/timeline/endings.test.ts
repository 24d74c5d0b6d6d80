import { expect, test } from 'vitest';
import { EXAMPLE_NAMES, readMarkedExample } from '#course/lesson/code/example-files.ts';
import { parseExample } from '#course/lesson/code/example-source.ts';
import { runProgram } from '#engine/runtime/record/testing/run-program.ts';
import { describeEndings } from './endings.ts';
import { explainSpan } from './explain.ts';

test.each([
  ['await add(); await add({ delay: 5000 });', '2 jobs removed by the example’s clean-up'],
  ['await (await add()).remove(); await add();', '2 jobs: 1 removed, 1 removed by the example’s clean-up'],
  ['await add(); await queue.pause(); await queue.drain();', '1 job removed'],
])('credits an example’s clean-up only with the jobs that it removed: %s', async (code, summary) => {
  const run = await runProgram([`${code} await queue.obliterate();`]);
  expect(describeEndings({ ...run, isExample: true })).toBe(summary);
});

test('names the clean-up in a job’s story, but not in the reader’s own program', async () => {
  const run = await runProgram(['await add(); await sleep(1000); await queue.obliterate();']);
  const [job] = run.result.record.jobs;
  expect(explainSpan({ ...run, isExample: true }, job, 0).text).toMatch(
    /Removed at [\d.]+ s by the example’s clean-up\.$/,
  );
  expect(explainSpan(run, job, 0).text).toMatch(/Removed at [\d.]+ s\.$/);
  expect(describeEndings(run)).toBe('1 job removed');
});

test('no example shows a call to obliterate(), so every call is its clean-up', () => {
  const showing = EXAMPLE_NAMES.filter((name) => {
    const { excerpt, recipe } = parseExample(name, readMarkedExample(name));
    return (excerpt + recipe).includes('obliterate');
  });
  expect(showing).toEqual([]);
});
