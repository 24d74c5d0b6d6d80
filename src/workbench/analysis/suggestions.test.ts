import { expect, test } from 'vitest';
import { suggestAt } from './suggestions.ts';

/** The suggestions at the `|`. */
function labelsIn(line: string, isRequested = false): string[] {
  const source = `import { Queue, Worker } from 'bullmq';\nconst mail = new Queue('mail');\n${line}`;
  const found = suggestAt(source.replace('|', ''), source.indexOf('|'), isRequested);
  return found?.options.map(({ label }) => label) ?? [];
}

test.each([
  ["mail.add('a', {}, { att| })", 'attempts', 'concurrency'],
  ["mail.add('a', {}, { att|", 'attempts', 'concurrency'],
  ["await mail.add('a', {}, { att|\nawait mail.close();", 'attempts', 'concurrency'],
  ["mail.add('a', {}, { delay: 1, // soon\n d| })", 'deduplication', 'delay'],
  ["mail.add('a', {}, { backoff: { j| } })", 'jitter', 'jobId'],
  ["const options = { c| }; new Worker('a', run, options)", 'concurrency', 'attempts'],
  ["mail.add('a', {}, { delay: m| })", 'mail', 'attempts'],
  ["mail.add('a', {}, { backoff: { j|\nmail.close();", 'jitter', 'jobId'],
  ["new Worker('a', async (job) => {}, { connection, con|", 'concurrency', 'connection'],
  ['mail.|', 'upsertJobScheduler', 'mail'],
  ['await mail.|\nconst next = 1;', 'add', 'mail'],
  ["new Worker('a', async (task) => { task.up| })", 'updateProgress', 'add'],
  ["const w = new Worker('a', run); w?.|", 'cancelJob', 'add'],
  ['function f(inner) {}\nm|', 'mail', 'inner'],
  ['function f() { log(`${mail.na|', 'name', 'mail'],
  ['new Fl|', 'FlowProducer', 'add'],
])('suggests in %s', (line, expected, unexpected) => {
  expect(labelsIn(line)).toContain(expected);
  expect(labelsIn(line)).not.toContain(unexpected);
});

test.each(["'ma|'", '// mail.|', 'const ma|', 'new Set().|', '1.|', "mail.add('a', {}, { | })"])(
  'stays quiet in %s',
  (line) => expect(labelsIn(line)).toEqual([]),
);

test('lists every option on request', () => {
  expect(labelsIn("mail.add('a', {}, { | })", true)).toContain('priority');
});
