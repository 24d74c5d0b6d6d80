/** Recognises a time that may be the same for every job, such as the end of a contest in `end - now`. */
import { listTerms, ROUNDINGS, type Formula, type Operator, type Term } from '../formula/formula.ts';
import { isTime, type Pair } from '../search/ordering.ts';
import { wordsOf } from './inputs.ts';
import type { AskedInput } from './question.ts';

const CLOCK = /\b(?:now|current|microtime)\b|^(?:(?:os|time) )?time(?: ns)?$|^(?:ts|timestamp|new date get time)$/;
/** Names that are guessed to be plain numbers, but are instants when they stand beside the clock. */
const INSTANT = /\b(?:start|begin|launch|origin|end|finish|close|cutoff|expiry)s?\b/;
/** Operators whose operands are all added up, apart from their signs and fractions. */
const SUMS: ReadonlySet<Operator> = new Set(['+', '-', 'negate', 'abs', 'float', ...ROUNDINGS]);

const isClock = (name: string): boolean => CLOCK.test(wordsOf(name));
const isUnitFactor = (term: Term): boolean => term.kind === 'number' && term.value === 1000;

/** Lists the variables that a term adds or subtracts, looking through changes between seconds and ms. */
function listSummed(term: Term): string[] {
  if (term.kind !== 'operation') return term.kind === 'variable' ? [term.name] : [];
  const { operator, operands } = term;
  const isConversion = (operator === '*' || operator === '/') && operands.some(isUnitFactor);
  return SUMS.has(operator) || isConversion ? operands.flatMap(listSummed) : [];
}

/** Returns a time that is summed with the clock, and that differs in the wrong pair only because its range is a guess. */
export function findFixedTime(
  { term }: Formula,
  inputs: readonly AskedInput[],
  { first, second }: Pair,
): AskedInput | undefined {
  const summed = new Set(
    listTerms(term)
      .map(listSummed)
      .filter((names) => names.some(isClock))
      .flat(),
  );
  return inputs.find((input) => {
    const { name, isRangeGuessed } = input;
    const isInstant = (isTime(input) || INSTANT.test(wordsOf(name))) && !isClock(name);
    return summed.has(name) && isInstant && isRangeGuessed && first.get(name) !== second.get(name);
  });
}
