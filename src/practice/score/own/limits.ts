/** Tests the guesses behind a verdict, by searching again with a wider range or another unit. */
import { NotFiniteError, type Formula } from '../formula/formula.ts';
import type { TimeUnit } from '../formula/names.ts';
import { findCause, type Cause } from '../search/cause.ts';
import { searchInSteps, type Steps } from '../search/find-pair.ts';
import { isTime, SEARCH_UNITS, toMs, type Pair, type SearchUnit } from '../search/ordering.ts';
import { findEpochUnit, hasUnitInName, RANGES, type Input } from './inputs.ts';
import type { AskedInput, Question } from './question.ts';
import { toSearch, type Search } from './rescale.ts';

/** The smallest value of a variable at which a wrong pair was found. */
export interface Limit {
  readonly name: string;
  readonly value: number;
  readonly pair: Pair;
}

/** Why a limit is where it is, if that is not the cause of the pair that is shown. */
export interface OtherCause {
  readonly name: string;
  readonly cause: Cause;
  /** When the limit's pair goes wrong, if that is later than the year in which the range starts. */
  readonly year: number | undefined;
}

/** A unit for a time, in which the formula gets the opposite verdict. */
export interface OtherUnit {
  readonly name: string;
  readonly kind: TimeUnit;
}

/** How many times the range is narrowed to just below the last wrong pair, before giving up. */
const MAX_NARROWINGS = 8;

/** Searches with one input changed. Returns `'error'` if a score isn't finite. */
function* searchWith(
  formula: Formula,
  question: Question,
  input: AskedInput,
  change: Partial<Input>,
  effort: number,
): Steps<Pair | 'error' | undefined> {
  const inputs = question.inputs.map((other) => (other === input ? { ...input, ...change } : other));
  const search = toSearch(formula, { ...question, inputs });
  try {
    return (yield* searchInSteps(search.formula, search.ordering, effort)).pair;
  } catch (error) {
    if (error instanceof NotFiniteError) return 'error';
    throw error;
  }
}

/**
 * Finds the value at which each guessed range starts to fail, if that is easy to find. It is above the range for a
 * formula that passed, and inside it for one that failed.
 * @param found the wrong pair within the ranges, if there is one
 */
export function* findLimits(
  formula: Formula,
  question: Question,
  found: Pair | undefined,
  effort: number,
): Steps<Limit[]> {
  const limits: Limit[] = [];
  for (const input of question.inputs) {
    if (!input.isRangeGuessed || isTime(input) || input.isFlag) continue;
    // Nobody has ten million priorities, but an unfamiliar name could hold anything.
    const widest = input.max <= 10 ? 1e7 : 2 ** 52;
    let pair = found ?? (yield* searchWith(formula, question, input, { max: widest }, 1));
    for (let narrowings = 0; narrowings < MAX_NARROWINGS && typeof pair === 'object'; narrowings++) {
      const value: number = Math.max(pair.first.get(input.name)!, pair.second.get(input.name)!);
      if (value - 1 <= input.min) break;
      const lower: Pair | 'error' | undefined = yield* searchWith(formula, question, input, { max: value - 1 }, effort);
      if (lower === undefined) limits.push({ name: input.name, value, pair });
      pair = lower;
    }
  }
  return limits;
}

/** Lists the limits of a failed formula that come from a second fault. */
export function listOtherCauses({ formula, ordering }: Search, limits: readonly Limit[], shown: Cause): OtherCause[] {
  return limits.flatMap(({ name, pair }) => {
    const cause = findCause(formula, ordering, pair);
    // A formula can have two wraps.
    if (cause.kind === shown.kind && (cause.kind !== 'wrap' || cause.text === shown.text)) return [];
    const [year] = ordering.variables.filter(isTime).flatMap((time) => {
      const values = [time.min, Math.max(pair.first.get(time.name)!, pair.second.get(time.name)!)];
      const [start, reached] = values.map((value) => new Date(toMs(time, value)).getUTCFullYear());
      return reached! > start! ? reached! : [];
    });
    return { name, cause, year };
  });
}

/** Finds a guessed unit that decides the verdict: a finer one that fails, or a coarser one that passes. */
export function* findOtherUnit(
  formula: Formula,
  question: Question,
  hasPassed: boolean,
  effort: number,
): Steps<OtherUnit | undefined> {
  for (const input of question.inputs) {
    const index = SEARCH_UNITS.indexOf(input.kind as SearchUnit);
    const kind = index < 0 ? undefined : SEARCH_UNITS[index + (hasPassed ? 1 : -1)];
    if (!kind || !input.isKindGuessed || input.maxGap !== undefined) continue;
    if (hasUnitInName(input.name) || findEpochUnit(formula, input.name)) continue;
    const pair = yield* searchWith(formula, question, input, { kind, ...RANGES[kind] }, effort);
    if (pair !== 'error' && (pair !== undefined) === hasPassed) return { name: input.name, kind };
  }
  return undefined;
}
