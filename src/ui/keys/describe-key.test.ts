import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { timeOf } from '#engine/queue/score-meaning.ts';
import { delayedScore, prioritizedScore } from '#engine/queue/scores.ts';
import { toBytes, type Content } from '#engine/redis/index.ts';
import { decodeScore, labelJob, toCards, type CardOptions } from './cards.ts';
import { describeKey } from './describe-key.ts';
import { labelSize } from './label-size.ts';
import { KeyCards } from './KeyCards.tsx';
import { labelDueTime } from './relative-time.ts';

const NOW = Date.UTC(2024, 0, 30, 21);
const DUE = delayedScore(NOW, undefined);
const sortedSet = (...scores: number[]): Content => ({
  type: 'zset',
  members: scores.map((score, index) => ({ member: `job-${index}`, score })),
});

test.each<[string, number[], CardOptions, string[]]>([
  ['q:delayed', [DUE, DUE + 2], {}, ['21:00:00', '21:00:00 +2']],
  ['q:delayed', [DUE], { labelTime: (time) => labelDueTime(time, NOW - 90_000) }, ['due in 1 min']],
  ['q:prioritized', [prioritizedScore(2, 7)], {}, ['priority 2 · arrival 7']],
  ['q:prioritized', [prioritizedScore(2, 7)], { priorityLabel: 'compact' }, ['2 · arrival 7']],
  ['q:prioritized', [prioritizedScore(2, 7)], { priorityLabel: 'priority-only' }, ['priority 2']],
  ['q:completed', [NOW + 5], {}, ['21:00:00.005']],
  ['reminders', [NOW / 1000], {}, ['21:00:00']],
  ['scores', [1, 2.5], {}, ['1', '2.5']],
  ['q:delayed', [-1, DUE], {}, ['-1', String(DUE)]],
  ['jobs:delayed', [NOW], {}, ['21:00:00']],
  ['reminders', [NOW / 1000, NOW], {}, [String(NOW / 1000), String(NOW)]],
  ['bull:q:delayed', [1e300], {}, ['invalid time']],
  ['q:delayed', [DUE], { meaning: 'number' }, [String(DUE)]],
])('labels the scores of %s, %j, with options %j', (key, scores, options, details) => {
  expect(describeKey(key, sortedSet(...scores), options).cards.map(({ detail }) => detail)).toEqual(details);
});

test('a job is due from its own millisecond, whatever its tie-breaker', () => {
  const { cards } = describeKey('q:delayed', sortedSet(DUE + 4095, DUE + 4096), { now: NOW });
  expect(cards.map(({ isDue }) => isDue)).toEqual([true, false]);
});

test.each(['delayed', 'seconds', 'milliseconds'] as const)('reads the same time as timeOf for %s', (meaning) => {
  expect(decodeScore(1_706_648_400.75, { meaning }).time).toBe(timeOf(1_706_648_400.75, meaning));
});

test.each<[Content, string[]]>([
  [{ type: 'string', value: toBytes('café') }, ['café']],
  [{ type: 'set', elements: ['a', 'b'] }, ['a', 'b']],
  [{ type: 'list', elements: ['a', 'b'] }, ['b', 'a']],
  [{ type: 'hash', pairs: [['name', toBytes('café')]] }, ['name café']],
  [{ type: 'stream', rows: [{ id: '5-1', fields: ['job', '7'] }], lastId: '5-1' }, ['5-1 job 7']],
])('lists %j in the order that a queue serves it', (content, expected) => {
  expect(toCards(content, { isQueue: true }).map(({ name, detail }) => `${name} ${detail}`.trim())).toEqual(expected);
});

test('the markup keeps the key’s own order when the cards are drawn in reverse', () => {
  const cards = toCards({ type: 'list', elements: ['new', 'old'] }, { isQueue: true });
  expect(renderToStaticMarkup(createElement(KeyCards, { name: 'q:wait', cards, isReversed: true }))).toMatch(
    /data-key="q:wait".*data-member="new" style="order:0".*data-member="old" style="order:-1"/,
  );
});

test('only a scheduled run’s id is shortened', () => {
  expect(labelJob(`repeat:daily:${NOW}`)).toEqual({ name: 'daily run', detail: '21:00:00' });
  expect(labelJob('order:eu:17')).toEqual({ name: 'order:eu:17' });
});

test('labels sizes and due times', () => {
  expect([labelSize('zset', 1200), labelSize('string', 1)]).toEqual(['sorted set, 1,200 members', 'string, 1 byte']);
  expect([NOW - 3000, Infinity].map((time) => labelDueTime(time, NOW))).toEqual(['3 s late', 'no due time']);
});
