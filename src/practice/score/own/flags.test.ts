import { expect, test } from 'vitest';
import { parseLine } from '../formula/line.ts';
import { finish } from '../search/find-pair.ts';
import { check } from './check.ts';
import { askQuestion, chooseOrder, NO_SETTINGS } from './question.ts';

const ask = (text, settings = NO_SETTINGS, units = []) => askQuestion(parseLine(text), settings, undefined, units);
const run = (text, ...rest) => finish(check(parseLine(text), ask(text, ...rest)));
const flagsOf = ({ inputs }) =>
  inputs.flatMap(({ name, min, max, isRangeGuessed }) => (min === 0 && max === 1 && isRangeGuessed ? name : []));

const TIERS = [
  ['isPremium ? 0 : 1', 'isPremium'],
  ['!x', 'x'],
  ['!!x', 'x'],
  ['x && 2', 'x'],
  ['Number(!x)', 'x'],
  ['Number(x) ? 0 : 1', 'x'],
  ['Number(job.isPremium)', 'job.isPremium'],
  ['int(has_paid)', 'has_paid'],
  ['+isVip', 'isVip'],
  ['x === true ? 0 : 1', 'x'],
  ['x != false ? 0 : 1', 'x'],
  ['x !== null ? 0 : 1', 'x'],
  ['priority ? 0 : 1', 'priority'],
  ['paidAt ? 0 : 1', 'paidAt'],
  ['x && y ? 0 : 1', 'x y'],
  ['x || !y ? 0 : 1', 'x y'],
  ['!(x && y)', 'x y'],
  ['isVip || isStaff', 'isStaff isVip'],
  ['x ? 0 : y ? 1 : 2', 'x y'],
  ['x ? 2 : y ? 0 : 1', 'x y'],
  ['x ? (y ? 0 : 1) : y ? 2 : 3', 'x y'],
  ['x ? 0 : y ? 1 : z ? 2 : 3', 'x y z'],
];

test.each(TIERS)('passes the tier %s, and guesses 0 to 1 for %s', (tier, flags) => {
  const text = `(${tier}) * 1e13 + Date.now()`;
  expect(flagsOf(ask(text)).toSorted().join(' ')).toBe(flags);
  expect(run(text)).toMatchObject({ result: 'solved', limits: [] });
});

test.each(TIERS)('still finds that the time spills into the tier %s if its step is too small', (tier) => {
  expect(run(`(${tier}) * 1e6 + Date.now()`)).toMatchObject({ result: 'failed', cause: { culprit: 'now' } });
});

test.each([
  'x ? x : 5',
  'x || 5',
  'x > 0 ? 0 : 1',
  'x === 1 ? 0 : 1',
  '!x + x',
  'Number(x)',
  'isVip',
  '1 + isVip',
  '!(x - 1)',
])('finds no flag in %s, which uses the variable as a number', (tier) =>
  expect(flagsOf(ask(`(${tier}) * 1e13 + now`))).toEqual([]),
);

test('finds a tie between two flags that don’t share a conditional', () => {
  expect(run('(x ? 0 : 1) * 1e13 + (y ? 0 : 1) * 1e13 + now').result).toBe('failed');
});

test('prefers the range that the reader chose', () => {
  const settings = { choices: [{ name: 'x', kind: 'whole', min: 0, max: 5 }] };
  expect(run('(x ? 0 : 1) * 1e13 + now', settings).result).toBe('failed');
});

function suggest(text, settings = NO_SETTINGS) {
  const question = ask(text, settings);
  return run(text, chooseOrder(settings, question, question)).fix;
}

test('suggests no formula that would multiply a condition, and doesn’t ask to confirm the order first', () => {
  const text = '(user.subscription ? 0 : 1) * 1e9 + Date.now()';
  const fix = { kind: 'conditions', names: ['user.subscription'] };
  expect(run(text).fix).toEqual(fix);
  expect(suggest(text)).toEqual(fix);
  expect(suggest(text, { choices: [{ name: 'user.subscription', max: 5 }] })).toEqual(fix);
  expect(suggest(text, { choices: [], ignoresFlags: true })).toEqual(fix);
});

test.each([...TIERS, ['x === 1 ? 0 : 1', 'x'], ['x > 0', 'x'], ['x % 2 ? 0 : 1', 'x'], ['x ? 0 : priority', 'x']])(
  'suggests no formula for the tier %s',
  (tier, names) => {
    const fix = suggest(`(${tier}) * 1e6 + Date.now()`);
    expect([fix.kind, fix.names.toSorted().join(' ')]).toEqual(['conditions', names]);
  },
);

test.each(['x > 5 ? 5 : x', 'x || 5', 'Number(x)'])('still suggests a formula for %s, which uses the value', (tier) => {
  expect(suggest(`(${tier}) * 1e6 + Date.now()`).kind).toBe('formula');
});

test('keeps the flag’s range that was saved with a suggested formula', () => {
  const units = [{ name: 'isPremium', kind: 'whole', min: 0, max: 1 }];
  expect(flagsOf(ask('-isPremium * 1e12 + Date.now()', NO_SETTINGS, units))).toEqual(['isPremium']);
});

test.each([
  '(isRetry ? 1e13 : 0)',
  '(retry ? 1e13 : 0)',
  '(job.backoff ? 1e13 : 0)',
  '!delayMs * 1e13',
  'Number(should_wait) * 1e13',
  'hasTimeout * 1e13',
])('doesn’t take the flag in %s for a delay', (tier) => {
  expect(run(`${tier} + priority * 1e13 + Date.now()`)).toMatchObject({ result: 'failed', dueTime: undefined });
  expect(run(`${tier} + dueAt`).dueTime).toBe('dueAt');
});

test('still finds a delay that isn’t a flag, or that a released link had', () => {
  expect(ask('now + can_retry_after_ms').inputs[1].maxGap).toBe(0);
  expect(ask('now + (delay ? delay : 0)').inputs[1].maxGap).toBe(0);
  expect(ask('now + (isRetry ? 1e13 : 0)', { choices: [], ignoresFlags: true }).inputs[1].maxGap).toBe(0);
});

test.each([
  ['now + (isRetry ? backoff : 0)', 'solved'],
  ['isBulk ? now + delay : now', 'solved'],
  ['now + isRetry * retryDelay', 'solved'],
  ['now + (isRetry ? 2 ** attempts * 1000 : 0)', 'solved'],
  ['(isRetry ? 1e13 : 0) + priority * 1e13 + now + delay', 'failed'],
  ['(isRetry ? 1e13 + backoff : 0) + priority * 1e13 + now', 'failed'],
])('tells a flag that switches a delay on from a tier in %s', (text, result) => {
  expect(run(text).result).toBe(result);
});
