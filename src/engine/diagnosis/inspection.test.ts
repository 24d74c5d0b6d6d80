import { expect, test } from 'vitest';
import { delayedScore, prioritizedScore } from '#engine/queue/scores.ts';
import { Inspection, PAGE_SIZE, type ElementQuery, type InspectionResult } from './inspection.ts';
import { exchange } from './testing/diagnose-text.ts';

const NOW = Date.UTC(2026, 10, 30);

const inspect = (text: string, query?: ElementQuery): InspectionResult =>
  new Inspection({ text, pastedAt: NOW }).result(query);

/** Two jobs per millisecond, of which the first 200 are overdue. */
const scoreOf = (at: number): number => delayedScore(NOW - 60_100 + Math.floor(at / 2), undefined) + (at % 2);

test('reads 20,000 queues', () => {
  const lists = Array.from({ length: 20_000 }, (_, at) => `> LRANGE emq:q${at}:wait 0 -1\n1) "${at}"`);
  expect(inspect(lists.join('\n')).headline).toContain('`0` is next');
});

test('guesses the meaning of unnamed scores, and accepts an override', () => {
  const set = `1) "a"\n2) "${prioritizedScore(1, 17)}"\n3) "b"\n4) "${prioritizedScore(2, 3)}"`;
  expect(inspect(set).keys).toMatchObject([{ name: undefined, meaning: 'prioritized', count: 2 }]);
  expect(new Inspection({ text: set, pastedAt: NOW, readAs: 'delayed' }).result().keys).toMatchObject([
    { meaning: 'delayed' },
  ]);
  expect(inspect(set).subjects).toMatchObject([{ kind: 'bullmq', queue: undefined }]);
});

test('pages and filters a long set', () => {
  const text = Array.from({ length: 1_000 }, (_, at) => `job-${at}\n${scoreOf(at)}`).join('\n');
  const all = inspect(text);
  expect(all.keys).toMatchObject([{ meaning: 'delayed', count: 1_000, troubles: [['overdue', 200]] }]);
  expect(all.entries).toHaveLength(PAGE_SIZE);
  expect(all.entries[0]).toEqual({
    member: 'job-0',
    score: scoreOf(0),
    index: 0,
    position: 1,
    isNext: true,
    troubles: ['overdue'],
  });

  const last = inspect(text, { only: 'overdue', page: 2 });
  expect(last).toMatchObject({ listed: 200, entries: { length: PAGE_SIZE } });
  expect(last.entries.at(-1)).toMatchObject({ index: 199, isNext: false });
});

test('lists jobs pushed in MONITOR output in Redis’s order', () => {
  const sent = ['"RPUSH" "emq:mail:wait" "a" "b"', '"LPUSH" "emq:mail:wait" "c" "d"', '"RPUSH" "emq:mail:wait" "e"'];
  const { entries } = inspect(sent.map((words) => `1706648460.123456 [0 127.0.0.1:5000] ${words}`).join('\n'));
  expect(entries.map(({ member }) => member)).toEqual(['d', 'c', 'a', 'b', 'e']);
});

test('accepts thousands separators', () => {
  expect(inspect('6,990,432,092,160,003').headline).toBe(inspect('6990432092160003').headline);
});

test.each([
  ['LRANGE bull:mail:wait 0 -1', 'c b a', 'c:3 b:2 a:1'],
  ['LRANGE bull:mail:wait 0 1', 'c b', 'c:? b:?'],
  ['LRANGE bull:mail:active 0 -1', 'c b', 'c:? b:?'],
  ['LRANGE rq:queue:mail 0 1', 'a b', 'a:1 b:2'],
  ['ZREVRANGE board 0 1 WITHSCORES', 'ann 9 bob 4', 'ann:1 bob:2'],
  ['ZRANGE board 10 11 REV', 'ann bob', 'ann:11 bob:12'],
  ['ZREVRANGEBYSCORE board +inf -inf', 'ann bob', 'ann:1 bob:2'],
  ['ZREVRANGE bull:mail:prioritized 0 -1 WITHSCORES', 'b 4294967298 a 4294967297', 'b:2 a:1'],
])('orders and numbers the elements of %s', (command, reply, expected) => {
  const { entries } = inspect(exchange(command, reply.split(' ')));
  expect(entries.map(({ member, position }) => `${member}:${position ?? '?'}`).join(' ')).toBe(expected);
});

test('reads a job that has only a name and a timestamp', () => {
  const text = '1) "name"\n2) "send"\n3) "timestamp"\n4) "1706648460000"';
  expect(new Inspection({ text, pastedAt: NOW }).result().isRecognised).toBe(true);
});

test('lists unnamed times earliest first, even if they were pasted in reverse', () => {
  const text = '1) "b"\n2) "1706648460000"\n3) "a"\n4) "1706644920000"';
  expect(new Inspection({ text, pastedAt: NOW }).result().entries).toMatchObject([{ member: 'a' }, { member: 'b' }]);
});

test('does not read an invalid date as a clock or a score', () => {
  expect(inspect('Sat Nov 28 25:00:00 UTC 2026\n6990432092160003').now).toBe(NOW);
  expect(inspect(exchange('ZSCORE bull:mail:delayed 7', '2026-13-01T00:00:00Z')).entries).toEqual([]);
});
