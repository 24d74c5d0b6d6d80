import { NotFiniteError, type Formula, type Values } from '../formula/formula.ts';
import { parseFormula, type Problem } from '../formula/parse.ts';
import { stagePair } from '../levels/order.ts';
import type { LinePicture } from '../levels/outcome.ts';
import { findCause, type Cause } from '../search/cause.ts';
import { searchInSteps, type Steps } from '../search/find-pair.ts';
import { gapOf, type Ordering, type Pair } from '../search/ordering.ts';
import { listPackings } from '../search/packing.ts';
import { listCommands, namePair } from './reproduce.ts';
import { findProblem, hasDelayAndTime } from './settings.ts';

export interface Failure {
  readonly result: 'failed';
  readonly picture: LinePicture;
  readonly pair: Pair;
  readonly cause: Cause;
  readonly commands: readonly string[][];
  /** A packing that passed the same search. */
  readonly suggestion: string | undefined;
  /** Whether the score looks like a due time, which a packing would destroy. */
  readonly isDueTime: boolean;
  /** The size of the tightest packing. */
  readonly bits: number;
}

export type Answer =
  | Failure
  | { readonly result: 'solved'; readonly picture: LinePicture; readonly tried: number }
  | ({ readonly result: 'invalid' } & Problem);

/** How many times harder than a level this tab searches. */
export const EFFORT = 8;

/** Checks a formula against the order that the reader wants. */
export function* check(formula: Formula | Problem, ordering: Ordering): Steps<Answer> {
  if ('problem' in formula) return { result: 'invalid', ...formula };
  const problem = findProblem(ordering);
  if (problem) return { result: 'invalid', problem };
  try {
    const { pair, tried } = yield* searchInSteps(formula, ordering, EFFORT);
    if (!pair) return { result: 'solved', tried, picture: stageSample(formula, ordering) };
    const { formulas, bits } = listPackings(ordering);
    const cause = findCause(formula, ordering, pair);
    const isDueTime = hasDelayAndTime(ordering);
    return {
      result: 'failed',
      picture: stagePair(formula, ordering, pair, namePair(ordering), cause),
      pair,
      cause,
      commands: listCommands(formula, ordering, pair),
      isDueTime,
      suggestion: isDueTime ? undefined : yield* findPassing(formulas, ordering),
      bits,
    };
  } catch (error) {
    if (error instanceof NotFiniteError) return { result: 'invalid', problem: error.message };
    throw error;
  }
}

function* findPassing(texts: readonly string[], ordering: Ordering): Steps<string | undefined> {
  for (const text of texts) {
    const formula = parseFormula(text);
    if ('term' in formula && !(yield* searchInSteps(formula, ordering, EFFORT)).pair) return text;
  }
  return undefined;
}

/** Builds a picture of two neighbouring jobs from the start of the ranges, for when there is no wrong pair to show. */
export function stageSample(formula: Formula, ordering: Ordering): LinePicture {
  const { variables, keys } = ordering;
  const jobAt = (step: number): Values =>
    new Map(variables.map((variable) => [variable.name, variable.min + Math.min(step, gapOf(variable))]));
  const [low, high] = [jobAt(0), jobAt(1)];
  const key = keys.find(({ name }) => low.get(name) !== high.get(name))!;
  const [first, second] = key.isDescending ? [high, low] : [low, high];
  return stagePair(formula, ordering, { first, second, key: key.name }, namePair(ordering));
}
