/** Works out which order a formula seems to be meant for, from how far and which way each variable moves the score. */
import { compile, listOperations, namesIn, numberTerm, type Formula, type Values } from '../formula/formula.ts';
import { listWraps } from '../search/cause.ts';
import { isRising, type Ordering } from '../search/ordering.ts';
import { fillConstants } from './constants.ts';
import { isPoints, listDelays, toFormulaUnit, type Input } from './inputs.ts';

export const MAX_KEYS = 3;

export type Order = Pick<Ordering, 'keys' | 'isHighestFirst'>;

/** Stands in for a constant until the reader gives its value. */
const LARGE = numberTerm('1e13');
const STEPS = Array.from({ length: 19 }, (_, power) => 10 ** power);
/** Enough for any formula that can be searched. One with more variables is refused later. */
const MAX_CASES = 128;
const CONDITIONAL = new Set(['?:', '&&', '||']);

const valueAt = (input: Input, offset: number): number => toFormulaUnit(input, Math.min(input.min + offset, input.max));

/** Lists the delays, and the flags whose effect is mostly to switch one on, as in `isRetry ? backoff : 0`. */
export function listHeld(formula: Formula, inputs: readonly Input[]): Input[] {
  const filled = fillConstants(formula, inputs, LARGE);
  const variables = inputs.filter(({ name }) => filled.names.includes(name));
  const delays = listDelays(variables);
  const withDelaysAt = (end: 'min' | 'max'): Input[] =>
    variables.map((input) => (delays.includes(input) ? { ...input, min: input[end], max: input[end] } : input));
  const switches = variables.filter(({ isBoolean }, index) => {
    if (!isBoolean || delays.length === 0) return false;
    const [short, long] = [
      findWeight(filled, withDelaysAt('min'), index),
      findWeight(filled, withDelaysAt('max'), index),
    ];
    return Math.abs(long - short) > Math.abs(short);
  });
  return [...delays, ...switches];
}

/** Infers the keys and their directions. There are no keys if the formula has no variables. */
export function inferOrder(formula: Formula, inputs: readonly Input[]): Order {
  const filled = fillConstants(formula, inputs, LARGE);
  const variables = inputs.filter(({ name }) => filled.names.includes(name));
  const held = listHeld(formula, inputs);
  const weighted = variables
    .map((input, index) => ({ input, weight: findWeight(filled, variables, index) }))
    .filter(({ input }) => !held.includes(input) && input.min !== input.max)
    .toSorted(
      (a, b) => Math.abs(b.weight) - Math.abs(a.weight) || Number(isRising(a.input)) - Number(isRising(b.input)),
    )
    .slice(0, MAX_KEYS);
  const [top, ...rest] = weighted;
  // Signs can't say which end is popped. A leaderboard puts the most points first, and a queue the oldest job.
  const isHighestFirst =
    top !== undefined && isPoints(top.input)
      ? top.weight > 0
      : (rest.find(({ input }) => isRising(input))?.weight ?? 0) < 0;
  const keys = weighted.map(({ input, weight }) => ({
    name: input.name,
    isDescending: isHighestFirst ? weight > 0 : weight < 0,
  }));
  return { keys, isHighestFirst };
}

/** Whether a key is in a conditional and has no effect in a branch that was sampled, so the order is arbitrary. */
export function hasHiddenKey(filled: Formula, variables: readonly Input[], { keys }: Order): boolean {
  const conditionals = listOperations(filled.term).filter(({ operator }) => CONDITIONAL.has(operator));
  const names = new Set(conditionals.flatMap(namesIn).filter((name) => keys.some((key) => key.name === name)));
  return variables.some(({ name, isFlag }, index) => {
    if (!names.has(name)) return false;
    const weights = listWeights(filled, variables, index);
    // The search allows for a flag that another one overrides.
    return isFlag ? weights.every((weight) => weight === 0) : weights.includes(0);
  });
}

/** One flag can override another, so a flag's weight is the largest that it has. */
function findWeight(filled: Formula, variables: readonly Input[], index: number): number {
  if (!variables[index]!.isFlag) return measureWeight(filled, variables, index);
  return listWeights(filled, variables, index).reduce((a, b) => (Math.abs(b) > Math.abs(a) ? b : a));
}

/** Measures a variable's weight with each combination of the other flags. */
function listWeights(filled: Formula, variables: readonly Input[], index: number): number[] {
  let cases = [variables];
  for (const [other, input] of variables.entries()) {
    if (input.isFlag && other !== index && cases.length < MAX_CASES)
      cases = cases.flatMap((inputs) => [inputs, inputs.with(other, { ...input, max: 0 })]);
  }
  return cases.map((inputs) => measureWeight(filled, inputs, index));
}

/** Returns the smallest change that raising one variable makes to the score, or 0 if it makes none. */
function measureWeight({ term }: Formula, variables: readonly Input[], index: number): number {
  const names = variables.map(({ name }) => name);
  const evaluate = compile(term, names);
  const toValues = (job: readonly number[]): Values => new Map(names.map((name, at) => [name, job[at]!]));
  const input = variables[index]!;
  const steps = STEPS.filter((step) => step === 1 || step <= toFormulaUnit(input, input.max - input.min));
  const offsets = input.isFlag ? [0] : [0, 1, 2];
  const jobs = offsets.map((offset) => variables.map((other) => valueAt(other, other === input ? offset : 1)));
  const unwrapped = jobs.filter(
    (job) => listWraps(term, toValues(job), toValues(job.with(index, job[index]! + 1))).length === 0,
  );
  // The median of several starting points ignores one that falls on a jump. With `% 2`, most of them fall on a wrap.
  const changes = (unwrapped.length === 1 ? unwrapped : jobs).flatMap((job) => {
    const score = evaluate(job);
    const change = steps
      .map((step) => evaluate(job.with(index, job[index]! + step)) - score)
      .find((difference) => difference !== 0);
    return Number.isFinite(change) ? [change!] : [];
  });
  return changes.toSorted((a, b) => a - b)[Math.floor(changes.length / 2)] ?? 0;
}
