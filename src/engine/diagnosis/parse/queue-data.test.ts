import { inspect } from 'node:util';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { diagnoseText, NOW } from '../testing/diagnose-text.ts';
import { describePaste } from '../testing/paste-fixtures.ts';
import { shareEverything } from '../testing/share-text.ts';
import { parseInput } from './input.ts';

const STUCK = 'Jobs are waiting, but none is active.';
const repliesIn = (text) => describePaste({ ...parseInput(text).paste, problems: [] });
const withCount = (reply) => `> LLEN bull:mail:wait\n${reply}\n> LLEN bull:mail:active\n(integer) 0`;

// Every line, label and remark mentions Acme, so that a shared copy can be searched for all of them.
const otherLines = fc.array(
  fc.constantFrom(
    'Acme',
    'The Acme worker has shut down',
    'Processing Acme job 17',
    'Acme is listening on port 3000',
    '[Acme] started',
    'Acme pool { total: 10, idle: 5, waiting: 0 }',
    'Acme pool { active: 1, idle: 5, waiting: 0 }',
    'Retrying Acme { wait: 500 }',
    "Loaded settings {\n  tenant: 'Acme'\n}",
    'Error: Acme is down\n    at send (/Acme/mail.js:4:9)',
  ),
  { maxLength: 3 },
);
const anyLabel = fc.constantFrom(
  '',
  'Acme: ',
  'Acme status ',
  "Status of 'Acme' ",
  '[Acme] status: ',
  '[Nest] 12  - LOG [Acme] status ',
);
const anyFormat = fc.constantFrom(
  (value) => inspect(value, { breakLength: Infinity }),
  (value) => inspect(value, { compact: false }),
  (value) => JSON.stringify(value),
  (value) => JSON.stringify(value, null, 2),
);
const anyCounts = fc.tuple(fc.nat(2), fc.nat(99)).map(([active, waiting]) => ({ active, waiting }));
const anyJob = fc.nat(9000).map((delay) => ({ id: '7', name: 'send', opts: { delay }, timestamp: NOW - 5000, delay }));
const anyLog = fc
  .tuple(
    fc.array(fc.tuple(otherLines, fc.oneof(anyCounts, anyJob), otherLines), { minLength: 1, maxLength: 3 }),
    anyLabel,
    anyFormat,
  )
  .map(([records, label, format]) => ({
    plain: records.map(([, value]) => format(value)).join('\n'),
    noisy: records.flatMap(([before, value, after]) => [...before, label + format(value), ...after]).join('\n'),
  }));
const anyTable = fc
  .tuple(otherLines, anyCounts, fc.constantFrom(',', '\t', ' | ', '   '))
  .map(([title, counts, gap]) => {
    const plain = `queue,waiting,active\nmail,3,2\nvideo,${counts.waiting},${counts.active}`.replaceAll(',', gap);
    return { plain, noisy: [...title, plain].join('\n') };
  });
const anyReply = fc
  .tuple(fc.constantFrom('', '(integer) '), fc.nat(9999), fc.constantFrom('#', '//', '<--', '←', '-', '—', '(', '!'))
  .map(([type, count, mark]) => ({
    plain: withCount(type + count),
    noisy: withCount(`${type}${count}  ${mark} Acme`),
  }));

test('other log lines, a title or a remark do not change the answer, and are left out of shared copies', async () => {
  const property = fc.property(fc.oneof(anyLog, anyTable, anyReply), async ({ plain, noisy }) => {
    expect(diagnoseText(noisy)).toMatchObject({ isRecognised: true, headline: diagnoseText(plain).headline });
    expect(repliesIn(noisy)).toEqual(repliesIn(plain));
    for (const isRedacted of [false, true]) expect(await shareEverything(noisy, isRedacted)).not.toContain('Acme');
  });
  await fc.assert(property, { numRuns: 200 });
});

test('keeps labels that name queues when other lines come between them', () => {
  const log = 'mail { waiting: 3, active: 0 }\nWorker closed\nvideo mail { waiting: 0, active: 0 }';
  expect(repliesIn(log)).toEqual([
    '→ {queue: mail, waiting: 3, active: 0}',
    '→ {queue: video mail, waiting: 0, active: 0}',
  ]);
});

test.each([
  'msg=stats req=ID',
  'level=info msg="stats for ID"',
  "msg='stats for ID'",
  'msg="req=ID',
  '[req=ID]',
  'INFO:root:req=ID',
  'level=info,req=ID,',
  'token=x/ID==',
  'url=/search?q=ID',
  'queued_by=ID',
  'ID=',
])('does not take the field in %j for a queue’s name', (prefix) => {
  const log = `${prefix.replace('ID', 'ab12')} waiting=40 active=0\n${prefix.replace('ID', 'cd34')} waiting=3 active=2`;
  expect(repliesIn(log)).toEqual(['→ {waiting: 40, active: 0}', '→ {waiting: 3, active: 2}']);
});

test.each([
  'name=ID',
  'level=info,q="ID",',
  'bull.queue=ID',
  'queue.name=ID',
  'req=7 ID:',
  '[pid=7][ID]',
  'level=info msg="ID:',
])('reads the queue’s name in %j', (prefix) => {
  const log = ['mail', 'sms'].map((name) => `${prefix.replace('ID', name)} waiting=4 active=0`).join('\n');
  expect(repliesIn(log)).toEqual(['→ {queue: mail, waiting: 4, active: 0}', '→ {queue: sms, waiting: 4, active: 0}']);
});

test.each([
  'Job counts { waiting: 3, active: 2, comp>\nJob counts { waiting: 40, active: 0, com>',
  'Job counts { waiting: 3, active: 2, comp>\nWorker closed\nJob counts { waiting: 40, active: 0 }',
  '{"waiting":3,"active":2,"comp>\n{"waiting":40,"active":0,"com>',
])('reads the counts after the cut line in %j', (log) => {
  expect(repliesIn(log)).toEqual(['→ {waiting: 3, active: 2}', '→ {waiting: 40, active: 0}']);
});

test.each([
  'Trying the queue...\n   Queue status: {\n  waiting: 40,\n  active: 0\n}',
  'Reading the queues...\n  invoices counts: { waiting: 40, active: 0 }',
  'Starting up\n  pool: { total: 9, waiting: 0 }\n  queue: { waiting: 40, active: 0 }',
])('reads the indented counts in %j', (log) => {
  expect(repliesIn(log)).toEqual(['→ {waiting: 40, active: 0}']);
});

test.each(['client: { opts: { attempts: 3 } }', 'counts: { waiting: 3, active: 2, comp>'])(
  'skips the indented line %j and reads the counts after it',
  (line) => {
    expect(repliesIn(`Starting up\n  ${line}\nwaiting=40 active=0`)).toEqual(['→ {waiting: 40, active: 0}']);
  },
);

test('skips indented counts that are part of an unrecognised value', () => {
  expect(repliesIn('The alert limits are [\n  low: { waiting: 40, active: 0 }\n]')).toEqual([]);
});

test('does not take a command for a label', () => {
  expect(repliesIn('RPUSH jobs {waiting:3,active:0}')).toEqual([expect.stringContaining('RPUSH jobs')]);
});

test.each([': ', '=', '\t', ' | '])('reads a table of fields separated by %j as one job', (gap) => {
  for (const data of ['{"waiting":3,"active":0}', '{\n  "to": "ada"\n}']) {
    const fields = {
      name: 'send',
      data,
      failedReason: `Rejected ${data}`,
      opts: '{"delay":5}',
      timestamp: NOW,
      delay: 5,
    };
    const rows = Object.entries(fields).map((field) => field.join(gap));
    expect(repliesIn(rows.join('\n'))).toEqual([expect.stringMatching(/name: send.*delay: 5/)]);
  }
});

test('strips the prefixes on both sides of a removed stack trace', () => {
  const log = [
    '2026-11-30T00:00:00Z INFO waiting=75 active=0',
    'Error: connect ECONNREFUSED 127.0.0.1:6379',
    '    at TCPConnectWrap.afterConnect (node:net:1607:16)',
    '2026-11-30T00:00:09Z INFO waiting=9 active=4',
  ].join('\n');
  expect(repliesIn(log)).toEqual(['→ {waiting: 75, active: 0}', '→ {waiting: 9, active: 4}']);
  expect(diagnoseText(log).now).toBe(NOW + 9000);
});

test.each([
  'LLEN bull:mail:wait\nLLEN bull:mail:active\n(integer) 640  <-- this one\n(integer) 0',
  withCount('(integer) 12,400 # was 3 waiting, 2 active'),
])('reads the count before the remark in %j', (text) => {
  expect(diagnoseText(text).headline).toBe(STUCK);
});

test.each(['(integer) 640 -> 900', '640 -> 900', '640 or so', '(integer) many'])(
  'reports that the count %j was skipped',
  (reply) => {
    expect(diagnoseText(withCount(reply)).headline).toBe('Some counts could not be read, so they were not checked.');
  },
);

test.each([
  ['PTTL', '(integer) -2', '-2'],
  ['PTTL', '-1  # never expires', '-1'],
  ['EXISTS', 'True', 'True'],
])('reads the %s reply %j', (command, reply, value) => {
  expect(repliesIn(`> ${command} bull:mail:7:lock\n${reply}`)).toEqual([`→ ${command} bull:mail:7:lock: ${value}`]);
});
