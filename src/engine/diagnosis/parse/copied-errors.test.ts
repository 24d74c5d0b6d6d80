import { expect, test } from 'vitest';
import { COPIED_FORMS } from '#tests/helpers/copied-forms.ts';
import { diagnoseText } from '../testing/diagnose-text.ts';
import { parseInput } from './input.ts';
import { extractMessages } from './messages.ts';

const ERRORS = {
  'stall-limit': 'Error: job stalled more than allowable limit',
  'redis-refused': 'Error: connect ECONNREFUSED 127.0.0.1:6379',
  'other-service': 'Error: connect ECONNREFUSED 10.0.0.8:5432',
  'no-password': 'NOAUTH Authentication required.',
  'out-of-memory': "ReplyError: OOM command not allowed when used memory > 'maxmemory'.",
  'lock-lost': 'Error: Missing lock for job invoice-81. moveToFinished',
  'awaited-job-missing': 'Error: Missing key for job bull:mail:7. isFinished',
  'cluster-down': 'CLUSTERDOWN The cluster is down',
  replica: "READONLY You can't write against a read only replica.",
  moved: 'ReplyError: MOVED 3999 10.0.0.2:6381',
};

const idsIn = (text: string): string[] => parseInput(text).messages.messages.map(({ id }) => id);

test.each(Object.entries(COPIED_FORMS))('recognises an error %s', (_, copy) => {
  const missed = Object.entries(ERRORS).flatMap(([id, error]) =>
    copy(error).filter((text) => idsIn(text).join() !== id),
  );
  expect(missed.map((text) => JSON.stringify(text.slice(-200)))).toEqual([]);
});

test.each([
  ['moved 5 jobs at 12:30', []],
  ['<noscript> is shown, and the unkillable process has noAuth set', []],
  ['{"name":"mail","data":{"note":"job stalled more th\nan allowable limit"}}', []],
  ['127.0.0.1:6379> LRANGE notes 0 -1\njob stalled more\nthan allowable limit', []],
  ['connect ECONNREFUSED 127.0.0.1:6379, retrying\nconnected to db:5432', ['redis-refused']],
  ['connected to redis:6379\nsmtp said Connection refused', []],
  ['Missing lock for\njob 7\njob stalled more\nthan allowable limit', ['lock-lost', 'stall-limit']],
])('finds only the errors that %j reports', (text, ids) => {
  expect(idsIn(text)).toEqual(ids);
});

test('keeps the text and line numbers of the replies below a wrapped error', () => {
  const reply = '> GET colour\n"\\x1b[31m  red"';
  expect(extractMessages(`Error: job stalled more\nthan allowable limit\n${reply}`).rest).toBe(`\n\n${reply}`);
});

test.each([
  ['ReplyError: ERR Error running script (call to 5d41402a): @user_script:97: Out of memory', 'Redis'],
  ['ReplyError: Out of memory', 'Redis'],
  ['(error) ERR Out of memory', 'Redis'],
  ['Out of memory: Killed process 812 (node)', 'A process'],
])('ranks %j above the lock error that it causes', (error, subject) => {
  const { headline } = diagnoseText(`Error: Missing lock for job invoice-81. moveToFinished\n${error}`);
  expect(headline).toBe(`${subject} ran out of memory.`);
});

test.each([
  ['too many results to unpack', 'script-unpack'],
  ['attempt to compare number with nil', 'script-nil'],
  ['attempt to call a table value', 'script-failed'],
])('finds the script error "%s" in a log line or JSON', (reason, id) => {
  const error = `ERR user_script:4: ${reason} script: 1f0e3dad, on @user_script:4.`;
  for (const text of [`scheduler: moving due reminders failed: ${error}`, JSON.stringify({ e: { message: error } })])
    expect(idsIn(text)).toEqual([id]);
});
