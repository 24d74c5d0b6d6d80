import { expect, test } from 'vitest';
import { diagnoseText, exchange, NOW } from '../../testing/diagnose-text.ts';

const SOON = NOW / 1000 + 90;
const LONG_AGO = NOW / 1000 - 328 * 86_400;
const SIDEKIQ_JOB = JSON.stringify({ class: 'JobWrapper', wrapped: 'InvoiceJob', jid: 'a1' });
const FAKTORY_JOB = JSON.stringify({ jobtype: 'Invoice', jid: 'a1' });

const set = (key: string, member: string, score: number): string =>
  exchange(`ZRANGE ${key} 0 -1 WITHSCORES`, [member, String(score)]);
const list = (key: string, ...members: string[]): string => exchange(`LRANGE ${key} 0 -1`, members);

test.each([
  ['schedule', 'Sidekiq', SIDEKIQ_JOB, SOON],
  ['myapp:retry', 'Sidekiq', SIDEKIQ_JOB, SOON + 0.25],
  ['retries', 'Faktory', FAKTORY_JOB, SOON],
  ['unacked_index', 'Celery', 'a', SOON],
  ['rq:scheduled:default', 'RQ', 'a', SOON],
  ['rq:scheduler:scheduled_jobs', 'rq-scheduler', 'a', SOON],
  ['arq:queue', 'arq', 'a', SOON * 1000],
  ['laravel_database_queues:default:delayed', 'Laravel', 'a', SOON],
  ['asynq:{default}:scheduled', 'asynq', 'a', SOON],
  ['resque:delayed_queue_schedule', 'resque-scheduler', 'a', SOON],
  ['bq:mail:delayed', 'bee-queue', 'a', SOON * 1000],
  ['dramatiq:__heartbeats__', 'dramatiq', 'a', SOON * 1000],
  ['webhooks:retry', undefined, 'a', SOON],
  ['scheduled', undefined, 'a', SOON],
  ['shop:orders:failed', undefined, 'a', SOON],
  ['shop:orders:delayed', undefined, 'a', SOON * 1000],
])('attributes the set %s to %s and decodes its time', (key, system, member, score) => {
  const { subjects, headline } = diagnoseText(set(key, member, score));
  expect(subjects).toMatchObject([{ kind: 'other', system, diagnoses: [{ severity: 'note' }] }]);
  expect(headline).toContain('(in 1 min 30 s)');
});

test.each([
  ['rq:deferred:default', 'a', 'started waiting'],
  ['rq:canceled:default', 'a', 'was cancelled'],
  ['dead', FAKTORY_JOB, 'dead job expires'],
  ['dead', SIDEKIQ_JOB, 'stopped retrying'],
  ['{hangfire}:failed', 'a', 'job failed'],
])('does not read the scores of %s as due times', (key, member, meaning) => {
  const { subjects, headline } = diagnoseText(set(key, member, LONG_AGO));
  expect(headline).toContain('(328 d ago)');
  expect(subjects[0]!.diagnoses[0]!.evidence[0]).toContain(meaning);
});

test('reports an overdue Sidekiq retry under its Rails class', () => {
  const { title, evidence, fix } = diagnoseText(set('retry', SIDEKIQ_JOB, LONG_AGO)).subjects[0]!.diagnoses[0]!;
  expect(title).toBe('The job `InvoiceJob a1` may be overdue.');
  expect(evidence.join(' ')).toMatch(/328 d ago.*if the output is recent/);
  expect(fix).toContain('Sidekiq process');
});

test('reports an overdue Sidekiq retry from raw output, although its error contains a space', () => {
  const job = JSON.stringify({ class: 'ReceiptJob', jid: 'a1', error_message: 'connection refused', retry_count: 2 });
  const paste = `$ docker exec redis redis-cli ZRANGE retry 0 0 WITHSCORES\n${job}\n${LONG_AGO}\n`;
  expect(diagnoseText(paste).headline).toContain('`ReceiptJob a1` may be overdue');
});

test.each([
  ['resque:myapp:queue:mail', 'Resque', '`left` is next'],
  ['{hangfire}:queue:default', 'Hangfire', '`right` is next'],
  ['rq:queue:mail:intermediate', 'RQ', 'already taken'],
  ['asynq:{mail}:active', 'asynq', 'already taken'],
  ['dramatiq:default.DQ', 'dramatiq', 'in order of their `eta`'],
  ['queue:emails', undefined, 'has 2 elements'],
  ['queues:emails', undefined, 'has 2 elements'],
])('attributes the list %s to %s', (key, system, expected) => {
  const { subjects, headline } = diagnoseText(list(key, 'left', 'right'));
  expect(subjects).toMatchObject([{ system }]);
  expect(headline).toContain(expected);
});

test('uses a Sidekiq job in one key as evidence for another', () => {
  const { subjects } = diagnoseText(list('queue:mail', SIDEKIQ_JOB) + exchange('LLEN queue:low', 3));
  expect(subjects).toMatchObject([{ system: 'Sidekiq', commands: [{ line: 'redis-cli LRANGE queue:low -10 -1' }] }]);
});

test('names only one next job across Celery’s priority lists', () => {
  const { keys, headline } = diagnoseText(list(String.raw`"celery\x06\x163"`, 'low') + list('celery', 'high'));
  expect(headline).toContain('`high` is next');
  expect(keys.map(({ next }) => next)).toEqual([undefined, 'high']);
});

test.each([
  ['asynq', ['asynq:{mail}:paused', 'asynq:{mail}:failed', 'asynq:{mail}:pending']],
  ['bee-queue', ['bq:mail:id', 'bq:mail:failed', 'bq:mail:waiting']],
])('does not mistake the keys of %s for BullMQ’s', (system, keys) => {
  expect(diagnoseText(exchange('KEYS *', keys)).subjects).toMatchObject([{ kind: 'other', system }]);
});

test.each([
  ['queues', 'mail'],
  ['bull', 'sidekiq'],
  ['app:{prod}', 'queue'],
])('recognises a BullMQ queue with the prefix %s and the name %s', (prefix, name) => {
  expect(diagnoseText(set(`${prefix}:${name}:delayed`, 'a', NOW * 4096)).subjects).toMatchObject([
    { queue: { prefix, name } },
  ]);
});
