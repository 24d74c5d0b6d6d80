import { expect, test } from 'vitest';
import { EXAMPLE_NAMES, readExample } from '#course/lesson/code/example-files.ts';
import { DEFAULT_SETTINGS, type RunSpec } from '#engine/runtime/run-spec.ts';
import { run } from '#engine/runtime/run.ts';
import { SCENARIOS } from '../share/scenarios.ts';
import { findNotes } from './find-notes.ts';
import type { Note } from './note.ts';

/** Examples whose point is a mistake, with the warnings that they must get. */
const DELIBERATE: Readonly<Record<string, readonly Note['kind'][]>> = {
  // Passes `every` as a string, to show what happens.
  'fix-parse-interval.js': ['option'],
};

const examples = EXAMPLE_NAMES.map((name): [string, RunSpec] => [
  `${name}.js`,
  { ...DEFAULT_SETTINGS, files: [{ name: `${name}.js`, source: readExample(name) }] },
]);
const scenarios = Object.entries(SCENARIOS).map(([name, { spec }]): [string, RunSpec] => [name, spec]);

test.each([...examples, ...scenarios])('%s gets no undeserved warning', async (name, spec) => {
  const notes = findNotes(spec, await run(spec));
  const warnings = notes.filter(({ level }) => level === 'warning');
  expect(warnings.map(({ kind }) => kind)).toEqual(DELIBERATE[name] ?? []);
  expect(notes.filter(({ kind }) => ['unawaited', 'kept', 'backoff'].includes(kind))).toEqual([]);
});
