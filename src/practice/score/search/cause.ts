/** Explains a wrong pair by changing one thing at a time, and seeing which change puts it right. */
import { formatDuration, MINUTE } from '#lib/time.ts';
import { code } from '#lib/words.ts';
import { compareExactly } from '../formula/exact.ts';
import {
  compile,
  listOperations,
  namesIn,
  replaceTerms,
  scoreOf,
  type Formula,
  type Operation,
  type Term,
  type Values,
} from '../formula/formula.ts';
import { bisect } from './landmarks.ts';
import { isTime, toMs, variableOf, type Ordering, type Pair, type Variable } from './ordering.ts';

export interface Cause {
  readonly kind: 'spill' | 'rounding' | 'wrap' | 'missing' | 'reversed' | 'other';
  /** One sentence. Backticks mark code. */
  readonly text: string;
  /** The variable that spills into the key, if one does so alone. */
  readonly culprit?: string;
}

const UNITS = { whole: '', counter: '', seconds: ' s', milliseconds: ' ms', microseconds: ' µs' };

const format = (value: number): string => value.toLocaleString('en-GB').replace('-', '−');
/** Copies a job, with one value taken from another. */
const borrow = (job: Values, name: string, from: Values): Values => new Map(job).set(name, from.get(name)!);
const evaluate = (term: Term, job: Values): number => compile(term, [...job.keys()])([...job.values()]);

/** Says why a formula gets a pair wrong. */
export function findCause(formula: Formula, ordering: Ordering, { first, second, key }: Pair): Cause {
  if (!formula.names.includes(key))
    return { kind: 'missing', text: `The formula doesn’t use ${code(key)}, so it can’t sort by it.` };

  const sign = ordering.isHighestFirst ? -1 : 1;
  /** Negative if `a` runs first. It uses doubles only where there is no exact answer. */
  const compare = (a: Values, b: Values, term = formula.term): number =>
    sign * (compareExactly(term, a, b) ?? evaluate(term, a) - evaluate(term, b));
  const distance = (name: string): number => Math.abs(first.get(name)! - second.get(name)!);
  const describeGap = (name: string): string => describeDistance(variableOf(ordering, name), distance(name));
  if (compare(first, second) < 0) return { kind: 'rounding', text: describeRounding(formula, first, second) };

  /** Blames the wraps that a variable passes between the first job and another, if the two are in order without them. */
  function findWrap(other: Values, name: string): Cause | undefined {
    const wraps = listWraps(formula.term, first, borrow(first, name, other));
    if (wraps.length === 0 || compare(first, other, unwrap(formula.term, wraps)) >= 0) return undefined;
    const where = describeWrap(wraps, variableOf(ordering, name), first.get(name)!, other.get(name)!);
    return {
      kind: 'wrap',
      text: `The \`%\` makes ${code(name)} wrap around${where}, so its part of the score starts again.`,
    };
  }

  // This job differs from the first only in the key.
  const twin = borrow(first, key, second);
  if (compare(first, twin) < 0) {
    const others = formula.names.filter((name) => name !== key && distance(name) > 0);
    const culprit = others.find((name) => compare(first, borrow(second, name, first)) < 0);
    if (culprit === undefined) return { kind: 'spill', text: `Together, the other variables spill into ${code(key)}.` };
    const wrap = findWrap(second, culprit);
    if (wrap) return wrap;
    const verb = compare(first, second) === 0 ? 'cancels out' : 'outweighs';
    const effect = `a gap of ${describeGap(culprit)} ${verb} a step of ${describeGap(key)}`;
    return { kind: 'spill', culprit, text: `${code(culprit)} spills into ${code(key)}: ${effect}.` };
  }

  const wrap = findWrap(twin, key);
  if (wrap) return wrap;

  const [from, to] = [first.get(key)!, second.get(key)!];
  const { min, max } = variableOf(ordering, key);
  const ends = compare(new Map(first).set(key, min), new Map(first).set(key, max)) * (to - from);
  const [wanted, actual] = sign * (to - from) > 0 ? ['raise', 'lowers'] : ['lower', 'raises'];
  if (compare(first, twin) > 0 && ends > 0)
    return { kind: 'reversed', text: `A larger ${code(key)} should ${wanted} the score, but here it ${actual} it.` };
  const change = `Changing ${code(key)} by ${describeGap(key)}`;
  if (compare(first, twin) === 0) return { kind: 'other', text: `${change} makes no difference to the score here.` };
  return { kind: 'other', text: `${change} doesn’t move the score the right way here.` };
}

function describeDistance(variable: Variable, distance: number): string {
  const ms = toMs(variable, distance);
  return isTime(variable) && ms >= MINUTE ? formatDuration(ms, 'rough') : format(distance) + UNITS[variable.kind];
}

function describeRounding(formula: Formula, first: Values, second: Values): string {
  const score = scoreOf(formula, first);
  if (score !== scoreOf(formula, second)) return 'The exact results are in the right order, but rounding swaps them.';
  return Math.abs(score) >= 2 ** 53
    ? 'Both scores round to the same number, because a double skips whole numbers beyond 2⁵³.'
    : 'Both scores round to the same number, because a double keeps only about 16 digits.';
}

const cycleOf = (wrap: Operation, job: Values): number => Math.trunc(evaluate({ ...wrap, operator: '/' }, job));

/** Lists the `a % b` terms that start again between two jobs. */
export function listWraps(term: Term, a: Values, b: Values): Operation[] {
  return listOperations(term).filter((part) => part.operator === '%' && cycleOf(part, a) !== cycleOf(part, b));
}

/** Gives the value between `a` and `b` at which a wrap happens, unless it is a time or depends on another variable. */
function describeWrap(wraps: readonly Operation[], variable: Variable, a: number, b: number): string {
  if (isTime(variable) || wraps.some((wrap) => namesIn(wrap).length > 1)) return '';
  const jobAt = (value: number): Values => new Map([[variable.name, value]]);
  const low = Math.min(a, b);
  const hasWrapped = (value: number): boolean =>
    wraps.some((wrap) => cycleOf(wrap, jobAt(value)) !== cycleOf(wrap, jobAt(low)));
  return ` at ${format(bisect(low, Math.max(a, b), hasWrapped))}`;
}

/** Replaces each of the given `a % b` terms with `a`. */
function unwrap(term: Term, wraps: readonly Term[]): Term {
  return replaceTerms(term, (part) =>
    part.kind === 'operation' && wraps.includes(part) ? unwrap(part.operands[0]!, wraps) : undefined,
  );
}
