import { expect, test } from 'vitest';
import { markSolved } from './exercises.ts';
import { incidentState, markDiagnosed, nextIncident, ON_CALL_PATH } from './incidents.ts';
import { parseProgress } from './progress-format.ts';
import { EMPTY_PROGRESS, type Progress } from './progress.ts';

const solve = (...names: string[]): Progress =>
  names.reduce((progress, name) => markSolved(progress, ON_CALL_PATH, name), EMPTY_PROGRESS);

test('a diagnosis and a fix both survive being stored', () => {
  const { progress } = parseProgress(JSON.stringify(markDiagnosed(solve('a'), 'b')));
  expect(['a', 'b', 'c'].map((name) => incidentState(progress!, name))).toEqual(['solved', 'diagnosed', 'open']);
});

test('the next incident skips solved ones, wraps around and is never the current one', () => {
  const names = ['a', 'b', 'c'];
  expect(nextIncident(solve(), names, 'a')).toBe('b');
  expect(nextIncident(solve('c'), names, 'b')).toBe('a');
  expect(nextIncident(solve('a', 'c'), names, 'b')).toBeUndefined();
});
