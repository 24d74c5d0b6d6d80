import { expect, test } from 'vitest';
import { run } from '#engine/runtime/run.ts';
import { EXERCISES } from './catalogue.ts';
import { checkExercise } from './check.ts';

test('every exercise is tested with wrong and sound fixes', () => {
  const tested = Object.keys(import.meta.glob('./*/attempts.slow.test.ts')).map((path) => path.split('/')[1]);
  expect(tested).toEqual([...EXERCISES.keys()]);
});

test('an exercise about a race is never solved without the search', async () => {
  const exercise = EXERCISES.get('double-charge')!;
  await expect(checkExercise(exercise, exercise.solution, (spec) => run(spec))).rejects.toThrow('searchPollers');
});

test('a fix has to pass with every seed, without an error', async () => {
  const exercise = EXERCISES.get('high-scores')!;
  const verdict = await checkExercise(exercise, exercise.solution, (spec) =>
    run(
      spec.seed < 3
        ? spec
        : { ...spec, files: [...spec.files, { name: 'bug.js', source: "throw new Error('oops');" }] },
    ),
  );
  expect(verdict).toMatchObject({
    passed: false,
    spec: { seed: 3 },
    findings: [{ text: expect.stringContaining('oops') }],
  });
});

test('suggests the command that was misspelt', async () => {
  const exercise = EXERCISES.get('high-scores')!;
  const source = "import Redis from 'ioredis'; const redis = new Redis(); await redis.zAdd('scores', 1, 'ann');";
  const { findings } = await checkExercise(exercise, source, (spec) => run(spec));
  expect(findings[0]!.text).toMatch(/is not a function\. Did you mean `zadd`\?$/);
});

test('names the line that sent a refused command', async () => {
  const exercise = EXERCISES.get('high-scores')!;
  const source = exercise.starter.source.replace('points, player)', "points, player, 'GT')");
  const { findings } = await checkExercise(exercise, source, (spec) => run(spec));
  expect(findings[0]!.text).toMatch(/on line 7 of your code\. ReplyError: ERR syntax error/);
});
