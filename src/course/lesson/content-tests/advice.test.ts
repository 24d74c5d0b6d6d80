/** Risky advice must come with its condition wherever it appears. tests/conformance/advice shows why. */
import { globSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

const FILES = globSync([
  'content/**/*.mdx',
  'src/engine/diagnosis/**/*.ts',
  'src/practice/exercises/*/index.ts',
]).filter((file) => !/\.test\.ts$|\btesting\b/.test(file));
/** Prose is not wrapped, so a line is a paragraph, a list item or one of the inspector's fixes. */
const PARAGRAPHS = FILES.flatMap((file) =>
  readFileSync(file, 'utf8')
    .split('\n')
    .map((text) => ({ file, text })),
);

test.each([
  ['setting removeOnFail', /\b(?:set|use|need)\b[^.]*`removeOnFail`/i, /flow/],
  ['turning on the AOF', /appendonly yes/, /`CONFIG SET appendonly yes` on the primary|^4\. /],
  ['changing a server’s settings', /`CONFIG SET |\braise `maxmemory`/i, /every (?:replica|server)/],
  ['moving the data directory', /persistent disk/, /stop every producer.*while Redis is running/],
  ['adding refused jobs again', /refused jobs again/, /only the missing/],
  ['reconnectOnError', /set `reconnectOnError` so|Both reconnect/, /FlowProducer/],
  ['replacing a FlowProducer', /`FlowProducer`.*create a new one/, /with a new connection/],
  ['Celery’s visibility timeout', /raise `visibility_timeout`/, /broker_transport_options/],
  ['switching to noeviction', /\b(?:set|use|run|switch)\b[^.]*noeviction`/i, /(?:make|leave) room/i],
  ['cleaning in batches', /clean\(\w+, 1000, [^)]+\)` until/, /until it returns no ids/],
  ['setting socketTimeout', /\b(?:set|use|keep)\b[^.]*`socketTimeout/i, /ioredis 6|version 6 or later of ioredis/],
  ['retryJobs()', /`queue\.retryJobs\(\)`/, /priorit.*however old|however old.*priorit/],
  ['removeOrphanedJobs()', /removeOrphanedJobs/, /lost jobs.*`wait` is short/],
  ['setGlobalRateLimit()', /setGlobalRateLimit/, /same duration/],
  ['migrating repeatable jobs', /(?:call|with) `removeRepeatableByKey/, /pending job/],
  ['choosing an idempotency key', /\bsend(?:ing)? [^.]*idempotency key\W*(?:\(|\/Show)/, /identifies the payment/],
  ['building a payment’s key', /an id for each payment/, /once per declined key.*with its old key and request/],
  ['looking a payment up', /look the payment up/, /before every charge.*succeeded or is still pending/],
  ['relying on a unique constraint', /unique constraint/, /the work is a write to your own database/],
  ['cancelJob()', /cancelJob\(/, /declare all three parameters, without defaults/],
  ['tagging a queue’s name', /\b(?:put|add) (?:a|the) .{0,30}tag.*\{mail\}/i, /\{app\}/],
  ['debouncing', /keepLastIfActive/, /5\.56.*5\.72/],
  [
    'relying on a jobId to stop a second copy',
    /\b(?:give (?:each|the) job a|set \[?a|retry it with the same|has a) `jobId`|`jobId`\S* (?:blocks|stops|prevents)/i,
    /while the first job is (?:still )?stored/,
  ],
  ['giving every member the same score', /give every member the same score/, /BYLEX/],
  ['moving to a new key', /new scores to a new key/, /`ZREM` a job from the old key/],
  // Before 5.76.11, a closing worker takes the job again, so close() doesn't return.
  ['WaitingError', /throw a `WaitingError`/, /5\.77/],
])('advice on %s states its condition', (_, advice, condition) => {
  const paragraphs = PARAGRAPHS.filter(({ text }) => advice.test(text));
  expect(paragraphs).not.toEqual([]);
  expect(paragraphs.filter(({ text }) => !condition.test(text))).toEqual([]);
});

test.each([
  ['cleaning', /clean\(\w+, 1000, [^)]+\)` until|^ *Clean, then/, /frees .*ids and deduplication keys/],
  ['restoring jobs after a failover', /A job may be lost|unfinished job again/, /restore the missing ones/],
  ['failParentOnFailure', /`failParentOnFailure: true`/, /#retry-a-job-in-a-flow/],
  ['lowering maxLen', /events\.maxLen/, /skipMetasUpdate/],
  ['setGlobalRateLimit()', /setGlobalRateLimit/, /Before (?:BullMQ )?6\.7\.15/],
])('the course’s advice on %s states its side effect or limit', (_, advice, condition) => {
  const paragraphs = PARAGRAPHS.filter(({ file, text }) => file.startsWith('content') && advice.test(text));
  expect(paragraphs).not.toEqual([]);
  expect(paragraphs.filter(({ text }) => !condition.test(text))).toEqual([]);
});

test('a release of BullMQ 6 is named only as the one that fixed a bug, or as the method of a measurement', () => {
  const RELEASE = /(?<![Bb]efore (?:BullMQ )?)\b6\.\d+\.\d+\b/;
  const named = PARAGRAPHS.filter(({ text }) => RELEASE.test(text) && !/^We measured|^The times show/.test(text));
  expect(named).toEqual([]);
});
