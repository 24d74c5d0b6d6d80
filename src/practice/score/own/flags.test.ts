import { expect, test } from 'vitest';
import { parseLine } from '../formula/line.ts';
import { finish } from '../search/find-pair.ts';
import { check } from './check.ts';
import { askQuestion, chooseOrder, listLostGuesses, NO_SETTINGS } from './question.ts';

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

test('keeps a flag’s range for a suggested formula, which uses it as a number', () => {
  const text = '(isPremium ? 0 : 1) * 1e6 + Date.now()';
  const settings = chooseOrder(NO_SETTINGS, ask(text), ask(text));
  const suggested = run(text, settings).fix.text;
  const guesses = listLostGuesses(settings, ask(text, settings), parseLine(suggested));
  expect(flagsOf(ask(suggested, settings, guesses))).toEqual(['isPremium']);
  expect(run(suggested, settings, guesses).result).toBe('solved');
});
