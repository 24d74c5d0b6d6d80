import { afterAll, beforeAll, expect, test } from 'vitest';
import { RealRedis } from '#tests/helpers/real-redis.ts';
import { parseFormula } from '../formula/parse.ts';
import { finish } from '../search/find-pair.ts';
import type { Ordering, Variable } from '../search/ordering.ts';
import { check, type Answer, type Failure } from './check.ts';
import { EXAMPLES } from './examples.ts';
import { namePair } from './reproduce.ts';
import { defaultVariable } from './settings.ts';

let real: RealRedis;
beforeAll(async () => {
  real = await RealRedis.start();
});
afterAll(() => real.stop());

const run = (text: string, ordering: Ordering): Answer => finish(check(parseFormula(text), ordering));

/** Builds an ordering from keys such as `-p now`, where a minus sign means descending. */
function sortBy(order: string, changes: Record<string, Partial<Variable>> = {}, isHighestFirst = false): Ordering {
  const keys = order.split(' ').map((key) => ({ name: key.replace('-', ''), isDescending: key.startsWith('-') }));
  const names = new Set([...keys.map(({ name }) => name), ...Object.keys(changes)]);
  return {
    keys,
    isHighestFirst,
    variables: Array.from(names, (name) => ({ ...defaultVariable(name), ...changes[name] })),
  };
}

test.each([
  ['boringnode/queue', 'p * 1e13 + now', sortBy('p now')],
  ['boringnode/queue up to 900', 'p * 1e13 + now', sortBy('p now', { p: { max: 900 } })],
  ['qless up to 100', 'p - now / 1000 / 1e10', sortBy('-p now', { p: { max: 100 } }, true)],
  ['dyno-queues by due time', 'due + p / 100', sortBy('due p', { p: { min: 0, max: 99 } })],
  ['Symfony Messenger', 'dueSeconds * 1000 + ms', sortBy('dueSeconds ms', { ms: { max: 999 } })],
  ['BullMQ before its counter wraps', 'p * 2**32 + counter % 2**32', sortBy('p counter', { p: { max: 2 ** 21 - 1 } })],
])('finds nothing in %s', (_, text, ordering) => {
  expect(run(text, ordering).result).toBe('solved');
});

test.each([
  ['boringnode/queue', 'rounding', 'p * 1e13 + now', sortBy('p now', { p: { max: 1e6 } }), { p: 901 }],
  ['qless', 'rounding', 'p - now / 1000 / 1e10', sortBy('-p now', { p: { max: 2000 } }, true), { p: 513 }],
  ['dyno-queues', 'spill', 'due + p / 100', sortBy('p due', { p: { min: 0, max: 99 } }), { p: 0 }],
  ['scrapy-redis', 'missing', '-p', sortBy('-p arrival'), { arrival: 1 }],
  ['Trigger.dev', 'spill', 'now - headStart * 1000', sortBy('-headStart now'), { headStart: 1 }],
  [
    'GroupMQ',
    'spill',
    '(now - 1704067200000) * 1000 + daily',
    sortBy('now daily', { daily: { min: 1, max: 5000 } }),
    { daily: 1002 },
  ],
  ['the BullMQ example', 'wrap', EXAMPLES[1]!.text, EXAMPLES[1]!.ordering, { counter: 2 ** 32 - 1 }],
  ['the leaderboard example', 'rounding', EXAMPLES[2]!.text, EXAMPLES[2]!.ordering, { points: 512 }],
])('real Redis misorders the pair for %s (%s)', async (_, kind, text, ordering, values) => {
  const { cause, pair, commands, picture } = run(text, ordering) as Failure;
  expect(cause.kind).toBe(kind);
  expect(Object.fromEntries(pair.first)).toMatchObject(values);
  const replies = await real.pipeline([...commands, ['DBSIZE']]);
  const [ahead, aheadScore, behind, behindScore] = replies[2] as string[];
  expect([behind, ahead]).toEqual(namePair(ordering));
  expect(picture.set).toMatchObject([
    { member: ahead, score: Number(aheadScore) },
    { member: behind, score: Number(behindScore) },
  ]);
  expect(replies.at(-1)).toBe(0);
});

test.each([
  [sortBy('p arrival'), { suggestion: 'p * 1e10 + arrival' }],
  [sortBy('p now arrival'), { suggestion: 'p * 1e10 + arrival' }],
  [sortBy('-bid now', { now: { maxGap: 86_400_000 } }), { suggestion: '-bid * 1e8 + now' }],
  [sortBy('-points now', {}, true), { suggestion: undefined, bits: 59 }],
])('suggests a packing only if one fits (%#)', (ordering, expected) => {
  expect(run('0', ordering)).toMatchObject(expected);
});

test.each([
  ['p', sortBy('p', { p: { min: 11 } }), 'ends before it starts'],
  ['p', sortBy('p', { p: { max: 1 } }), 'can’t differ'],
  ['p', sortBy('p arrival', { arrival: { maxGap: 0 } }), 'never share a counter'],
  ['1 / (p - 7)', sortBy('p'), '`p` 7'],
])('refuses what it can’t check (%#)', (text, ordering, problem) => {
  expect(run(text, ordering)).toMatchObject({ result: 'invalid', problem: expect.stringContaining(problem) });
});

test('suggests no packing for a score that looks like a due time', () => {
  expect(run('now + seconds * 1000', sortBy('seconds now'))).toMatchObject({ isDueTime: true, suggestion: undefined });
});
