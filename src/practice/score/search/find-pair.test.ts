import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { NotFiniteError, scoreOf, type Formula, type Values } from '../formula/formula.ts';
import { parseFormula } from '../formula/parse.ts';
import { EFFORT } from '../own/check.ts';
import { findCause } from './cause.ts';
import { findPair } from './find-pair.ts';
import type { Ordering, Variable } from './ordering.ts';
import { listPackings } from './packing.ts';

const parse = (text: string): Formula => parseFormula(text) as Formula;
const whole = (name: string, min: number, max: number): Variable => ({ name, kind: 'whole', min, max });
const sortBy = (...variables: Variable[]): Ordering => ({
  variables,
  keys: variables.map(({ name }) => ({ name, isDescending: false })),
  isHighestFirst: false,
});
const between = (min: number, max: number) => fc.noBias(fc.integer({ min, max }));

const COUNTER: Variable = { name: 'n', kind: 'counter', min: 1, max: 4e9 };
const TIME: Variable = { name: 't', kind: 'milliseconds', min: 1.8e12, max: 2e12 };
const QUEUE = sortBy(whole('p', 1, 1000), COUNTER);

/** The definition of a wrong pair, which shares no code with the search. */
function isWrong(formula: Formula, { variables, keys, isHighestFirst }: Ordering, a: Values, b: Values): boolean {
  const step = ({ name }: { name: string }): number => b.get(name)! - a.get(name)!;
  const ages = variables.filter(({ kind }) => kind !== 'whole').map(step);
  const key = keys.find(step);
  if (!key || step(key) < 0 !== key.isDescending || Math.min(0, ...ages) * Math.max(0, ...ages) < 0) return false;
  for (const { name, kind, min, max, maxGap = Infinity } of variables) {
    if ([a, b].some((job) => job.get(name)! < min || job.get(name)! > max)) return false;
    if (Math.abs(step({ name })) > maxGap || (kind === 'counter' && step({ name }) === 0)) return false;
  }
  return (scoreOf(formula, a) - scoreOf(formula, b)) * (isHighestFirst ? -1 : 1) >= 0;
}

function expectVerdict(text: string, ordering: Ordering, hasFault: boolean, effort = 1): void {
  const { pair } = findPair(parse(text), ordering, effort);
  expect(pair && isWrong(parse(text), ordering, pair.first, pair.second), text).toBe(hasFault || undefined);
}

test.each([
  ['p * 10 + n', 'spill', [1, 12, 2, 1]],
  ['p * 3999999999 + n', 'spill', [1, 4e9, 2, 1]],
  ['p * 1e13 + n', 'rounding', [901, 3, 901, 4]],
  ['p * 1e10 + n % 77777', 'wrap', [1, 77_776, 1, 77_777]],
  ['p', 'missing', [1, 1, 1, 2]],
  ['p * 1e10 - n', 'reversed', [1, 1, 1, 2]],
  ['p * 1e10 + min(n, 3e9)', 'other', [1, 3e9, 1, 3e9 + 1]],
  ['p * 1e10 + n - n % 10', 'other', [1, 1, 1, 2]],
])('finds the smallest pair for %s, and its cause: %s', (text, kind, values) => {
  const pair = findPair(parse(text), QUEUE).pair!;
  expect([...pair.first.values(), ...pair.second.values()]).toEqual(values);
  expect(findCause(parse(text), QUEUE, pair).kind).toBe(kind);
});

test('assumes that a counter rises with the enqueue time, but not with a deadline', () => {
  expectVerdict('t + n', sortBy(TIME, COUNTER), false);
  expect(findPair(parse('t + n'), sortBy({ ...TIME, isDeadline: true }, COUNTER)).pair).toBeDefined();
});

test('finds a division by zero in the middle of a range', () => {
  expect(() => findPair(parse('p + 1 / (3 * n - 37035)'), QUEUE)).toThrow(NotFiniteError);
});

const smallVariable = (name: string) =>
  fc
    .tuple(fc.constantFrom('whole', 'whole', 'counter', 'seconds'), between(-5, 20), between(1, 5), between(1, 5))
    .map(([kind, min, size, maxGap]): Variable => ({ name, kind, min, max: min + size, maxGap }));
const smallOrderings = fc.record({
  variables: fc.tuple(...['a', 'b', 'c'].map(smallVariable)),
  keys: fc
    .array(fc.boolean(), { minLength: 1, maxLength: 3 })
    .map((all) => all.map((isDescending, index) => ({ name: 'abc'[index]!, isDescending }))),
  isHighestFirst: fc.boolean(),
});

test('agrees with brute force on packings with a small disturbance', async () => {
  const disturbances = fc.constantFrom(
    '0',
    'b',
    'c % 3',
    'a * b % 5',
    '(a + b + c) % 7',
    'abs(b - c)',
    'floor(c / 2)',
    '(a == c) * 9',
    'min(b, c)',
    'a * c / 9',
    '2**53',
  );
  await fc.assert(
    fc.property(smallOrderings, disturbances, between(1, 6), (ordering, disturbance, scale) => {
      const text = `(${listPackings(ordering).formulas.at(-1)}) * ${scale} + ${disturbance}`;
      const formula = parse(text);
      let jobs: Values[] = [new Map()];
      for (const { name, min, max } of ordering.variables)
        jobs = jobs.flatMap((job) => Array.from({ length: max - min + 1 }, (_, n) => new Map(job).set(name, min + n)));
      const hasFault = jobs.some((a) => jobs.some((b) => isWrong(formula, ordering, a, b)));
      expectVerdict(text, ordering, hasFault, EFFORT);
      if (disturbance === '0') expect(hasFault).toBe(false);
    }),
    { numRuns: 80 },
  );
});

test.each([
  'p * 1e10 + (n + P) % N',
  'p * 1e10 + n - floor(n / N) * N',
  'p * 1e10 + min(n, N)',
  'p * 1e10 + n - (p == P && n == N)',
  'p * 1e10 + n - (n % N == P)',
  'p * 1e10 + n - (n + p == N)',
  '(p == P ? p - 1 : p) * 1e10 + n',
  'p * 1e10 + floor(n - n / N)',
  'p * 1e10 + q * 1e5 + n',
  'p * 1e10 + n + (q == -P)',
])('finds the fault planted in %s', async (template) => {
  const { variables, ...rest } = sortBy(whole('p', -1e5, 1e5), { ...COUNTER, maxGap: 100 });
  const ordering = { ...rest, variables: [...variables, whole('q', -1e5, 0)] };
  await fc.assert(
    fc.property(between(1, 1e5), between(1e6, 2e9), (p, n) =>
      expectVerdict(template.replaceAll('P', String(p)).replaceAll('N', String(n)), ordering, true),
    ),
    { numRuns: 10 },
  );
});

test('tells a tight packing of three keys from one that is short by one', async () => {
  await fc.assert(
    fc.property(between(2, 1e4), between(2, 1e7), (size, gap) => {
      const ordering = sortBy(whole('a', -50, 50), whole('b', 1, size), { ...TIME, maxGap: gap - 1 });
      expectVerdict(`a * ${size * gap} + b * ${gap} + t`, ordering, false);
      expectVerdict(`a * ${size * gap - 1} + b * ${gap} + t`, ordering, true);
      expectVerdict(`a * ${size * gap} + b * ${gap - 1} + t`, ordering, true);
    }),
    { numRuns: 10 },
  );
});
