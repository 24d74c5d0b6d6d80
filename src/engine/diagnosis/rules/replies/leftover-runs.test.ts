import { expect, test } from 'vitest';
import { buildModel } from '../../facts/model/paste-model.ts';
import { readPaste } from '../../parse/index.ts';
import { diagnoseText, exchange } from '../../testing/diagnose-text.ts';
import { leftoverRuns } from './leftover-runs.ts';

const RUN = 'repeat:0c1f6a52d3e94b7788aa10ff2b6d9e41:1798448400000';
const listing = (pattern: string, parts: string[]): string =>
  exchange(
    `KEYS ${pattern}`,
    parts.map((part) => `bull:billing:${part}`),
  );

test.each([
  ['warns about a run without a schedule', '*', ['id', 'delayed', RUN], 'warning'],
  ['only notes a run that may have finished', 'bull:*', ['meta', 'completed', RUN], 'note'],
  ['ignores a run in a queue that has schedules', '*', ['delayed', 'repeat', RUN], undefined],
  ['ignores a pattern that would not list the schedules', '*[d0]', ['id', 'delayed', RUN], undefined],
])('%s', (_, pattern, parts, severity) => {
  const [queue] = buildModel(readPaste(listing(pattern, parts))).queues;
  expect(leftoverRuns({ queue: queue! })?.severity).toBe(severity);
});

test('leads the answer to a key listing with the leftover run', () => {
  const { headline } = diagnoseText(listing('*', ['id', 'delayed', RUN, 'stalled-check']));
  expect(headline).toBe('A scheduled run remains although its schedule is gone.');
});
