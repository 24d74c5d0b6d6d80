/**
 * Turns a question into a search. The search steps through whole numbers, so a time in nanoseconds or fractional
 * seconds is searched in ms. A time that the formula rounds is searched in the unit that it is rounded to.
 */
import { apply, listTerms, numberTerm, replaceTerms, ROUNDINGS, type Formula, type Term } from '../formula/formula.ts';
import type { TimeUnit } from '../formula/names.ts';
import { isTime, type Ordering, type SearchUnit, type Variable } from '../search/ordering.ts';
import { compileOutcome, listJointFlags } from './flags.ts';
import { listFlags, type Input } from './inputs.ts';
import type { Question } from './question.ts';

export interface Search {
  readonly formula: Formula;
  readonly ordering: Ordering;
  /** The times that the formula rounds to a coarser unit. */
  readonly rounded: readonly string[];
  /** The flags that only count through the result of a conditional that they share. */
  readonly jointFlags: readonly string[];
}

/** How many of each unit make a second, as a power of ten. */
const DIGITS: Readonly<Record<TimeUnit, number>> = {
  seconds: 0,
  'fractional-seconds': 0,
  milliseconds: 3,
  microseconds: 6,
  nanoseconds: 9,
};

/** Whether the search can't step through an input's own unit. */
export const isTooFine = ({ kind }: Input): boolean => kind === 'nanoseconds' || kind === 'fractional-seconds';

/** If a term is just the variable times a power of ten, as in `float(now) / 1000`, returns that power. */
function powerOf(term: Term, name: string): number | undefined {
  if (term.kind !== 'operation') return term.kind === 'variable' && term.name === name ? 0 : undefined;
  const { operator, operands } = term;
  if (operator === 'float') return powerOf(operands[0]!, name);
  if (operator !== '*' && operator !== '/') return undefined;
  const [a, b] = (operator === '*' && operands[0]!.kind === 'number' ? operands.toReversed() : operands) as [
    Term,
    Term,
  ];
  const [inner, factor] = [powerOf(a, name), b.kind === 'number' ? Math.log10(b.value) : NaN];
  return inner === undefined || !Number.isInteger(factor) ? undefined : inner + (operator === '*' ? factor : -factor);
}

/** Returns the unit that every use of a time is rounded to, as in `floor(now / 1000)`, if there is one. */
function findRounding(term: Term, { name, kind }: Input): SearchUnit | undefined {
  const parts = listTerms(term);
  const uses = parts.filter((part) => part.kind === 'variable' && part.name === name);
  const digits = parts.flatMap((part) => {
    const isRounded = part.kind === 'operation' && ROUNDINGS.includes(part.operator);
    const power = isRounded ? powerOf(part.operands[0]!, name) : undefined;
    return power === undefined ? [] : DIGITS[kind as TimeUnit] + power;
  });
  if (digits.length === 0 || digits.length < uses.length) return undefined;
  return (['seconds', 'milliseconds'] as const).find((unit) => digits.every((one) => one === DIGITS[unit]));
}

/** Returns the formula and the ordering to search. The formula must have no named constants left. */
export function toSearch(formula: Formula, { inputs, keys, isHighestFirst }: Question): Search {
  let { term } = formula;
  const rounded: string[] = [];
  const variables = inputs
    .filter(({ kind }) => kind !== 'constant')
    .map((input): Variable => {
      const { name, min, max, maxGap, isDeadline } = input;
      const variable = { name, kind: isTooFine(input) ? 'milliseconds' : input.kind, min, max, maxGap, isDeadline };
      if (!isTime(input)) return variable as Variable;
      const rounding = findRounding(term, input);
      const kind = rounding ?? (variable.kind as SearchUnit);
      const size = 10 ** (DIGITS[variable.kind as SearchUnit] - DIGITS[kind]);
      if (size < 1 || kind === input.kind) return variable as Variable;
      if (rounding) rounded.push(name);
      term = scale(term, name, DIGITS[input.kind as TimeUnit] - DIGITS[kind]);
      const gap = maxGap === undefined ? undefined : Math.ceil(maxGap / size);
      return { ...variable, kind, min: Math.floor(min / size), max: Math.floor(max / size), maxGap: gap };
    });
  const jointFlags = listJointFlags(term, listFlags(inputs));
  const outcomeOf = compileOutcome(term, jointFlags);
  const isEquivalent: Ordering['isEquivalent'] = (key, a, b) =>
    jointFlags.includes(key) && outcomeOf(a) === outcomeOf(b);
  const ordering = { variables, keys, isHighestFirst, ...(jointFlags.length > 0 && { isEquivalent }) };
  return { formula: { ...formula, term }, ordering, rounded, jointFlags };
}

/** Multiplies a variable by a power of ten. It merges with any such factor, so that `t / 1000 * 1000` stays exact. */
function scale(term: Term, name: string, exponent: number): Term {
  return replaceTerms(term, (part) => {
    const power = powerOf(part, name);
    if (power === undefined) return undefined;
    const variable = { ...listTerms(part).find(({ kind }) => kind === 'variable')!, exponent };
    return apply(power + exponent < 0 ? '/' : '*', variable, numberTerm(`1e${Math.abs(power + exponent)}`));
  });
}
