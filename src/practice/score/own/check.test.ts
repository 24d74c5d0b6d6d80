import { afterAll, beforeAll, expect, test } from 'vitest';
import { RealRedis } from '#tests/helpers/real-redis.ts';
import { parseLine } from '../formula/line.ts';
import { finish } from '../search/find-pair.ts';
import { check } from './check.ts';
import { EXAMPLES } from './examples.ts';
import { askQuestion, NO_SETTINGS } from './question.ts';
import { namePair } from './reproduce.ts';

let real: RealRedis;
beforeAll(async () => {
  real = await RealRedis.start();
});
afterAll(() => real.stop());

const run = (text, settings) => finish(check(parseLine(text), askQuestion(parseLine(text), settings)));
const sumsOf = (text) => run(text, NO_SETTINGS).picture.sums.map(({ expression }) => expression);

/** Builds the settings of a reader who chose keys such as `-p now`, where a minus sign means descending. */
function sortBy(order, changes = {}, isHighestFirst = false) {
  const keys = order.split(' ').map((key) => ({ name: key.replace('-', ''), isDescending: key.startsWith('-') }));
  return {
    order: { keys, isHighestFirst, others: [] },
    choices: Object.entries(changes).map(([name, change]) => ({ name, ...change })),
  };
}

test.each([
  ['boringnode/queue', 'p * 1e13 + now', sortBy('p now')],
  ['boringnode/queue up to 900', 'p * 1e13 + now', sortBy('p now', { p: { max: 900 } })],
  ['qless up to 100', 'p - now / 1000 / 1e10', sortBy('-p now', { p: { max: 100 } }, true)],
  ['dyno-queues by due time', 'due + p / 100', sortBy('due p', { p: { min: 0, max: 99 } })],
  ['Symfony Messenger', 'dueSeconds * 1000 + ms', sortBy('dueSeconds ms', { ms: { max: 999 } })],
  ['BullMQ before its counter wraps', 'p * 2**32 + counter % 2**32', sortBy('p counter', { p: { max: 2 ** 21 - 1 } })],
])('finds nothing in %s', (_, text, settings) => {
  expect(run(text, settings).result).toBe('solved');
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
  ['the BullMQ example', 'wrap', EXAMPLES[1]!.text, EXAMPLES[1].guesses, { counter: 2 ** 32 - 1 }],
  ['the leaderboard example', 'rounding', EXAMPLES[2]!.text, EXAMPLES[2].guesses, { points: 512 }],
  ['nanoseconds', 'spill', 'p * 1e13 + now_ns', NO_SETTINGS, { p: 1 }],
  ['microseconds', 'spill', 'p * 1e12 + createdAtMicros', NO_SETTINGS, { p: 1 }],
  ['fractional seconds', 'rounding', 'p * 1e13 + time.time()', NO_SETTINGS, { p: 1 }],
])('real Redis misorders the pair for %s (%s)', async (_, kind, text, settings, values) => {
  const { cause, pair, commands, picture, ordering } = run(text, settings);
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
  ['p', sortBy('p arrival'), { text: 'p * 1e10 + arrival' }],
  ['bid', sortBy('-bid now', { now: { maxGap: 86_400_000 } }), { text: '-bid * 1e8 + now' }],
  ['-p * 1e9 + now', sortBy('-p now'), { text: '-p * 1e12 + now' }],
  ['p * 1e9 + Date.now()', sortBy('p now'), { text: 'p * 1e12 + Date.now()' }],
  ['$p * 1e9 + $nowMs', sortBy('$p $nowMs'), { text: '$p * 10 ** 12 + $nowMs' }],
  ['p * 1e12 + at_us', sortBy('p at_us'), { text: 'p * 2**49 + at_us' }],
  ['points', sortBy('-points now', {}, true), { kind: 'too-wide', bits: 59 }],
  ['p', sortBy('p now arrival'), { kind: 'too-wide' }],
  ['-p * 1e9 + now', NO_SETTINGS, { kind: 'unconfirmed' }],
  ['tier * 1e14 + p * 1e12 + now', sortBy('p now'), { kind: 'not-keys', names: ['tier'] }],
  ['p * 1e13 + now_ns', sortBy('p now_ns'), { kind: 'too-fine' }],
  ['now + seconds * 1000', sortBy('seconds now'), { kind: 'due-time' }],
])('suggests a formula for %s only if it keeps every confirmed key and direction (%#)', (text, settings, fix) => {
  expect(run(text, settings).fix).toMatchObject(fix);
});

test('checks a formula once its constants have values', () => {
  const text = 'p * MULTIPLIER + Date.now()';
  const withValue = (value) => run(text, { choices: [{ name: 'MULTIPLIER', value }] });
  expect(run(text, NO_SETTINGS).problem).toContain('What is the value of `MULTIPLIER`?');
  expect(['10 ** 13', '1,000,000L', '1 / 0', 'p'].map((value) => withValue(value).result)).toEqual([
    'solved',
    'failed',
    'invalid',
    'invalid',
  ]);
});

test('shows a time in the formula’s own unit, although it is searched in ms', () => {
  expect(sumsOf('p * 1e13 + now_ns')).toContain('2 × 1e13 + 1767225600000000000');
  expect(sumsOf('p * 1e13 + time.time()').join()).toMatch(/1 × 1e13 \+ 1767225600\.\d{1,3}\b/);
});

test.each([
  ['p', sortBy('p', { p: { min: 11 } }), 'ends before it starts'],
  ['p', sortBy('p', { p: { max: 1 } }), 'can’t differ'],
  ['p', sortBy('p arrival', { arrival: { maxGap: 0 } }), 'never share a counter'],
  ['p', { choices: [{ name: 'p', max: 1 }] }, 'can’t differ'],
  ['5', NO_SETTINGS, 'no variables'],
  ['1 / (p - 7)', sortBy('p'), '`p` 7'],
])('refuses what it can’t check (%#)', (text, settings, problem) => {
  expect(run(text, settings)).toMatchObject({ result: 'invalid', problem: expect.stringContaining(problem) });
});

test.each([
  ['priority * 1e13 + dueAt', 'solved', 'dueAt'],
  ['runAt - priority * 600000', 'failed', 'runAt'],
  ['job.scheduled_at * 100 + job.prio', 'solved', 'job.scheduled_at'],
  ['deadline - urgency * 60000', 'failed', 'deadline'],
  ['priority * 1e12 + Date.now() + delayMs', 'solved', 'delayMs'],
  ['tier * 1e12 + now + backoffSeconds * 1000', 'solved', 'backoffSeconds'],
  ['priority * 1e12 + now + seconds * 1000', 'solved', 'seconds'],
  ['priority * 1e12 + now - boostMs + delay', 'solved', 'delay'],
  ['(now + cooldown) * 100 + priority', 'solved', 'cooldown'],
  ['now + delay - priority * 600000', 'failed', 'delay'],
])('reports the due time or delay that %s combines with a priority', (text, result, dueTime) => {
  expect(run(text, NO_SETTINGS)).toMatchObject({ result, dueTime });
});

test.each([
  ['priority * 1e13 + createdAt', NO_SETTINGS],
  ['priority * 1e13 + runAt', { choices: [{ name: 'runAt', isDeadline: false }] }],
  ['dueAt', NO_SETTINGS],
  ['dueAt', sortBy('priority dueAt')],
  ['dueAt * 4096 + counter % 4096', NO_SETTINGS],
  ['dueAt * 4096 + n', NO_SETTINGS],
  ['dueAt + jitter * 1000', NO_SETTINGS],
  ['runAt + 2 ** attempts * 1000', NO_SETTINGS],
  ['points * 1e9 + (deadline - now)', NO_SETTINGS],
  ['Date.now() + delayMs', NO_SETTINGS],
  ['(now + delay) * 4096 + counter % 4096', NO_SETTINGS],
  ['now + 2 ** attempts * 1000 + jitter', NO_SETTINGS],
  ['now - priority_boost_ms', NO_SETTINGS],
  ['priority * 1e6 + delayMs', NO_SETTINGS],
  ['now + delay * 2 ** n', NO_SETTINGS],
  ['now + interval * attempts', NO_SETTINGS],
  ['now + delay + rand', NO_SETTINGS],
  ['urgency * 1e12 + now + backoff * 1000', NO_SETTINGS],
  ['now - priority * boostMs', NO_SETTINGS],
  ['now - priority * agingInterval', NO_SETTINGS],
  ['now - priority * boostEvery', NO_SETTINGS],
  ['now - priority * boostSeconds * 1000', NO_SETTINGS],
  ['now - priority * minutes_per_level * 60000', NO_SETTINGS],
])('finds no due time or delay combined with a priority in %s with the settings %j', (text, settings) => {
  expect(run(text, settings)).toHaveProperty('dueTime', undefined);
});
