/** Snapshots of real queues. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { diagnoseText } from '../testing/diagnose-text.ts';
import { shareText } from '../testing/share-text.ts';

const read = (name: string) => readFileSync(new URL(`../testing/snapshots/${name}.txt`, import.meta.url), 'utf8');

// Version 1 doesn't record refused writes or duplicate adds, so none of these can be healthy.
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
  expect(diagnoseText(read('most-jobs-fail')).subjects[0].diagnoses[0].fix).toContain('rerun failed jobs');
  expect(diagnoseText(read('all-attempts-fail')).subjects[0].diagnoses[0].fix).not.toContain('rerun failed jobs');
});

test.each([
  ['children-have-no-worker-95s', 'note', 'Parent jobs are piling up.'],
  ['children-have-no-worker-400s', 'warning', 'Parent jobs are piling up.'],
  ['duplicate-schedulers-95s', 'note', 'At least 14 schedulers may be running the same job.'],
  ['duplicate-schedulers-400s', 'note', 'At least 14 schedulers may be running the same job.'],
  ['debounce-never-runs-95s', 'note', 'replaced or removed before they can run'],
  ['debounce-never-runs-400s', 'note', 'replaced or removed before they can run'],
  ['endless-retries-95s', 'note', 'Job `11` has used 7 attempts'],
  ['endless-retries-400s', 'warning', 'Job `11` has used 27 attempts'],
  ['manual-polling-95s', 'note', 'Jobs are waiting, but none is active.'],
  ['scheduled-fan-out-400s', 'healthy', 'The queue looks healthy.'],
])('%s is %s, even when redacted: %s', async (name, severity, title) => {
  const [lead] = diagnoseText(read(name)).subjects[0].diagnoses;
  expect(lead).toMatchObject({ severity, title: expect.stringContaining(title) });
  const redacted = await shareText(read(name), 'paste', true);
  expect(diagnoseText(redacted).subjects[0].diagnoses[0]).toMatchObject({ id: lead.id, severity });
  expect(redacted).not.toMatch(/wayne|stark|acme/);
});

test('a wait with idle gaps is not blamed on a batch alone', () => {
  const [{ severity, evidence, fix }] = diagnoseText(read('ten-in-45-s')).subjects[0].diagnoses;
  expect(severity).toBe('warning');
  expect(evidence[1]).toMatch(/^Workers started other jobs meanwhile, with gaps of up to 44 s\./);
  expect(fix).toContain('normal behind a large batch, but a batch doesn’t explain the gaps');
});

test('a limiter whose window may fit the gap gets conditional advice before the advice for an outage', () => {
  expect(diagnoseText(read('twenty-a-minute-with-traffic')).subjects[0].diagnoses[0].fix).toMatch(
    /^If the queue’s traffic reaches the limit, and its window is at least 57 s, this wait is expected, and adding workers won’t help\. Check in your logs/,
  );
});

test('work is not said to keep up while parents pile up', () => {
  expect(diagnoseText(read('children-have-no-worker-400s')).subjects[0].vitals).toContainEqual({
    label: 'Work keeps up with arrivals',
    state: 'worrying',
    value: 'Parent jobs are piling up',
  });
});

test('the report of a healthy queue says what a snapshot can’t see, straight after the headline', async () => {
  expect(await shareText(read('scheduled-fan-out-400s'), 'report', false)).toMatch(
    /\*\*The queue looks healthy\.\*\* Job starts were only checked for the last 21 s.* can’t see .*debounce/,
  );
});
