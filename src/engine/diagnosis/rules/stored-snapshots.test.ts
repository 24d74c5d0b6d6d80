/** Version 1 snapshots of real queues. They don't record refused writes or duplicate adds, so none can be healthy. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { diagnoseText } from '../testing/diagnose-text.ts';

const read = (name: string) => readFileSync(new URL(`../testing/snapshots/${name}.txt`, import.meta.url), 'utf8');

test.each([
  ['most-jobs-fail', 'problem', '9 of the last 12 jobs failed.', ['Jobs succeed']],
  ['all-attempts-fail', 'problem', '12 of the last 12 attempts failed.', ['Jobs succeed']],
  ['timestamp-as-delay', 'problem', 'timestamps as their delays', ['Due times are plausible']],
  ['growing-backlog', 'warning', 'A backlog of jobs', ['Jobs start promptly']],
  ['hung-slots', 'problem', '`1`, `2` and `3`', ['Workers are active', 'Jobs start promptly']],
  ['lifo', 'problem', 'keep overtaking', ['Jobs start promptly']],
  ['reused-job-id', 'inconclusive', 'No known cause', []],
  ['refused-writes', 'inconclusive', 'No known cause', []],
  ['long-job-with-progress', 'inconclusive', 'No known cause', []],
  ['flow-after-a-failure', 'inconclusive', 'No known cause', []],
  ['serial-queue', 'note', 'global concurrency limit', []],
])('%s is %s: %s', (name, severity, title, worrying) => {
  const [{ diagnoses, vitals }] = diagnoseText(read(name)).subjects;
  expect(diagnoses[0]).toMatchObject({ severity, title: expect.stringContaining(title) });
  expect(vitals.filter(({ state }) => state === 'worrying').map(({ label }) => label)).toEqual(worrying);
  expect(vitals[0]).toMatchObject({ label: 'Redis accepts writes', state: 'unknown' });
});

test('only advises a retry when there are failed jobs to retry', () => {
  expect(diagnoseText(read('most-jobs-fail')).subjects[0].diagnoses[0].fix).toContain('retryJobs');
  expect(diagnoseText(read('all-attempts-fail')).subjects[0].diagnoses[0].fix).not.toContain('retryJobs');
});
