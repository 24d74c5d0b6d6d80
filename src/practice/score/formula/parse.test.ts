import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { scoreOf, substitute } from './formula.ts';
import { parseFormula } from './parse.ts';

const JOB = new Map(Object.entries({ priority: 2, arrival: 7, now: 1000 }));
const parse = (text) => parseFormula(text, [...JOB.keys()]);

const VALID = [
  ['score = priority × 1_000 − arrival;', 1993],
  ['(priority * 0x100000000 + arrival)', 2 ** 33 + 7],
  ['Math.pow(2, 3) ** 2 + Date.now() / 1e3', 65],
  ['priority === 1 ? 0 : max(1, arrival, 3)', 7],
  ['(priority >= 2 && arrival != 1) * 10', 10],
  ['floor(-1.5) + ceil(.2) + Math.round(-2.5) + abs(-4) + min(1,500)', 2],
  ['2 ** 53 + 1e-3', 2 ** 53],
  ['-arrival % 4', -3],
];

test.each(VALID)('evaluates %s as JavaScript would', (text, score) => {
  expect(scoreOf(parse(text), JOB)).toBe(score);
});

test.each(VALID)('reports no error while %s is being typed', (text) => {
  const prefixes = Array.from(text, (_, length) => text.slice(0, length));
  const errors = prefixes.filter((prefix) => parse(prefix).problem && !parse(prefix).isUnfinished);
  expect(errors).toEqual([]);
});

test.each([
  ['priority * 1,000 + arrival', '`1_000_000`'],
  ['priority * 4,294,967,296', '`1_000_000`'],
  ['min(arrival, 1,500)', '`1_000_000`'],
  ['2^32', '`2 ** 32`'],
  ['priority << 32 | arrival', '`a * 2 ** 32 + b`'],
  ['arrival & 0xfff', '`a % 0x1000`'],
  ['arrival // 2', '`floor(a / b)`'],
  ['prio * 10', 'You can use `priority`, `arrival` and `now`'],
  ['10 priority', 'operator'],
  ['-2 ** 32', 'brackets'],
  ['alert(1)', '`alert()` isn’t supported'],
  ['2(priority)', 'To multiply'],
  ['constructor', 'There is no `constructor`'],
  ['arrival; now', 'arithmetic'],
  ['`<b>`', 'arithmetic'],
  ['1'.repeat(501), 'at most 500'],
])('says what to write instead of %s', (text, advice) => {
  expect(parse(text)).toEqual({ problem: expect.stringContaining(advice) });
});

test('accepts any name when no list is given', () => {
  const names = ['class', '__proto__', 'job.priority', 'größe', 'max'];
  expect(parseFormula(names.join(' + ')).names).toEqual(names);
});

test('names the job whose score is not finite', () => {
  expect(() => scoreOf(parse('1 / (priority - 2)'), JOB, 'invoice')).toThrow('Infinity for `invoice` (`priority` 2');
});

test('writes out a job’s arithmetic', () => {
  expect(substitute(parse('priority*2**32-Date.now()'), JOB)).toBe('2 × 2**32 − 1000');
});

test('returns a formula or a problem for any text', async () => {
  const unit = fc.constantFrom(...'()+-*/?:,.<>=!&| 01e_'.split(''), 'now', 'max');
  await fc.assert(
    fc.property(fc.string({ unit }), (text) => {
      const result = parse(text);
      expect(result.problem ?? result.term).toBeTruthy();
    }),
    { numRuns: 2000, examples: [['('.repeat(500)]] },
  );
});
