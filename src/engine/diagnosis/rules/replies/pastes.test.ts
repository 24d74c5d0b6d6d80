import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { ErrorReply } from '#engine/redis/index.ts';
import { diagnoseText, exchange, NOW } from '../../testing/diagnose-text.ts';
import type { Findings } from '../../pipeline.ts';

const diagnoseFile = (name: string): Findings =>
  diagnoseText(readFileSync(new URL(`../../testing/pastes/${name}`, import.meta.url), 'utf8'));

describe('pastes modelled on public reports', () => {
  test.each([
    ['score-then-prose.txt', '2024-01-30T21:01:00.000Z'],
    ['block-paste-paused.txt', 'The queue is paused.'],
    ['counts-then-replies.txt', 'The queue is paused.'],
    ['worker-limiter.txt', 'Jobs are waiting, but none is active.'],
    ['finished-job-no-lock.txt', 'may have finished between the commands'],
    ['zrevrange-board.txt', '`ann` leads'],
    ['leftover-hash.txt', 'leftover hash, so its data is lost'],
    ['nan-option.txt', '`delay`, was probably `NaN`'],
    ['count-line.txt', '2 active and 5,140 waiting'],
    ['csv-total-row.csv', 'The jobs `welcome mail`, `invoice` and `report`'],
    ['csv-separator-rows.csv', 'The jobs `welcome mail`, `invoice` and `report`'],
  ])('%s', (name, expected) => {
    const { headline, subjects } = diagnoseFile(name);
    expect(headline).toContain(expected);
    expect(subjects.filter(({ kind }) => kind === subjects[0].kind)).toHaveLength(1);
  });

  test('does not rule out a worker’s rate limit, and names the queue for a snapshot', () => {
    expect(diagnoseFile('worker-limiter.txt').subjects).toMatchObject([
      { queue: { name: 'qb', prefix: 'bull' }, notRuledOut: [{ id: 'rate-limit' }, { id: 'no-worker' }], commands: [] },
    ]);
  });

  test('does not take a shortened hash for a leftover', () => {
    const { headline } = diagnoseText(exchange('HGETALL bull:mail:17', ['name', 'send', 'delay', '5000']));
    expect(headline).toBe('The job `17` has a delay of 5 s.');
  });

  test('does not recognise the tail of an error dump', () => {
    expect(diagnoseFile('error-args.txt')).toMatchObject({
      isRecognised: false,
      headline: 'This text was not recognised.',
    });
  });

  test('reads a column of scores as times without ids', () => {
    const { keys, subjects } = diagnoseFile('csv-missing-column.csv');
    expect(keys).toEqual([]);
    expect(subjects[0]!.diagnoses.map(({ title }) => title)).toEqual(
      Array(3).fill(expect.stringContaining('2026-01-')),
    );
  });
});

describe('commands that ran at different moments', () => {
  const time = exchange('TIME', [String(NOW / 1000), '0']);
  const late = exchange('ZRANGE bull:q:delayed 0 -1 WITHSCORES', ['a', String((NOW - 600_000) * 4096)]);
  const wait = exchange('LRANGE bull:q:wait 0 -1', ['b', 'a']);
  const active = exchange('LRANGE bull:q:active 0 -1', ['a']);
  const noLock = exchange('PTTL bull:q:a:lock', -2);
  const finished = exchange('HGET bull:q:a finishedOn', String(NOW));
  const paused = exchange('HGETALL bull:q:meta', ['paused', '1', 'version', '6']);

  test.each([
    ['overdue by the server’s clock', time + late, 'overdue', 'problem'],
    ['overdue without a clock', late, 'overdue', 'warning'],
    ['overdue by a later clock', late + time, 'overdue', 'warning'],
    ['overdue and then finished', time + late + finished, 'moved-on', 'note'],
    ['overdue while paused', time + late + paused, 'paused', 'problem'],
    [
      'a paused Bull queue',
      exchange('HGETALL bull:q:meta', []) + exchange('LLEN bull:q:paused', 40),
      'paused',
      'problem',
    ],
    [
      'a limiter while nothing is active',
      wait + exchange('LLEN bull:q:active', 0) + exchange('GET bull:q:limiter', '1'),
      'no-worker',
      'warning',
    ],
    ['waiting and then active', wait + active, 'moved-on', 'note'],
    ['a list that has shrunk', wait + exchange('LLEN bull:q:wait', 1), 'counts', 'note'],
    ['a missing lock', active + noLock, 'no-lock', 'warning'],
    ['still active without a lock', active + noLock + active, 'no-lock', 'problem'],
    ['finished without a lock', active + noLock + finished, 'job', 'note'],
    ['a missing hash', wait + exchange('EXISTS bull:q:a', 0), 'no-hash', 'warning'],
    ['paused and then resumed', paused + exchange('HGETALL bull:q:meta', ['version', '6']) + wait, 'wait', 'note'],
    [
      'a rejected write',
      paused + exchange('HDEL bull:q:meta paused', new ErrorReply('READONLY replica')),
      'paused',
      'problem',
    ],
  ])('%s', (_, text, id, severity) => {
    expect(diagnoseText(text).subjects[0]!.diagnoses[0]).toMatchObject({ id, severity });
  });
});

test.each([
  ['LLEN bull:q:delayed\n(error) WRONGTYPE Operation against a key', 'ZRANGE bull:q:delayed 0 9 WITHSCORES'],
  ['LLEN bull:q:waiting\n(integer) 0', 'LLEN bull:q:wait'],
  ['LLEN bq:q:waiting\n(integer) 4', 'LRANGE bq:q:waiting -10 -1'],
])('keeps connection options when following up %j', (text, command) => {
  const { subjects } = diagnoseText(`$ redis-cli -h cache.example -n 2 -a secret ${text}`);
  expect(subjects.flatMap(({ commands }) => commands)).toMatchObject([
    { line: `redis-cli -h cache.example -n 2 --askpass ${command}` },
  ]);
});

test.each([
  [NOW, 'timestamp-as-delay'],
  [NOW * 1000, 'no-date'],
  [NOW / 1000 + 61, 'seconds-as-delay'],
  [86_400_000_000, 'far-ahead'],
])('names the cause of a delay of %i in a job’s hash', (delay, id) => {
  const { subjects } = diagnoseText(exchange('HGETALL bull:q:7', ['timestamp', String(NOW), 'delay', String(delay)]));
  expect(subjects[0].diagnoses[0].id).toBe(id);
});
