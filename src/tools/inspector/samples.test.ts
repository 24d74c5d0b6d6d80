import { expect, test } from 'vitest';
import { Inspection } from '#engine/diagnosis/inspection.ts';
import { buildSamples } from './samples.ts';

const samples = await buildSamples();

test.each([
  ['Starved jobs', 'Jobs with priority 2 are being starved.'],
  ['Stalled jobs', 'Active jobs have stalled.'],
  ['Healthy queue', 'The queue looks healthy.'],
  ['Error log', 'lock'],
  ['Partial paste', 'overdue'],
  ['Sidekiq', 'ReportJob'],
])('the sample “%s” keeps its diagnosis years later', (name, headline) => {
  const result = new Inspection({ text: samples[name]!, pastedAt: Date.UTC(2035, 0) }).result();
  expect(result.headline).toContain(headline);
  expect(result.problems).toEqual([]);
});

test('no sign about recent work is fine once every active job has lost its lock', () => {
  const [{ vitals }] = new Inspection({ text: samples['Stalled jobs']!, pastedAt: 0 }).result().subjects;
  expect(vitals.filter(({ state }) => state === 'fine').map(({ label }) => label)).toEqual([
    'Redis accepts writes',
    'Due times are plausible',
  ]);
});
