import { code, list } from '#lib/words.ts';
import { NotFiniteError, scoreOf, type Values } from '../formula/formula.ts';
import type { Line } from '../formula/line.ts';
import type { Problem } from '../formula/parse.ts';
import { stagePair } from '../levels/order.ts';
import type { LinePicture } from '../levels/outcome.ts';
import { findCause, type Cause } from '../search/cause.ts';
import { searchInSteps, type Steps } from '../search/find-pair.ts';
import { gapOf, type Ordering, type Pair } from '../search/ordering.ts';
import { findAgeing, type Ageing } from './ageing.ts';
import { fillConstants, readConstant } from './constants.ts';
import { findDoubt, type Doubt } from './doubts.ts';
import { findFixedTime } from './fixed-time.ts';
import { hasHiddenKey } from './infer-order.ts';
import { findPrioritizedDueTime } from './inputs.ts';
import { findLimits, findOtherUnit, listOtherCauses, type Limit, type OtherCause, type OtherUnit } from './limits.ts';
import { MAX_VARIABLES, type AskedInput, type Question } from './question.ts';
import { listCommands, namePair } from './reproduce.ts';
import { toSearch, type Search } from './rescale.ts';
import { suggestFix, type Fix } from './suggest.ts';

interface Searched {
  readonly picture: LinePicture;
  /** What was searched, in the search's units. */
  readonly ordering: Ordering;
  readonly doubt: Doubt | undefined;
  readonly otherUnit: OtherUnit | undefined;
  readonly limits: readonly Limit[];
  /** The name of a due time or a delay that the formula combines with a priority. */
  readonly dueTime: string | undefined;
}

export interface Failure extends Searched {
  readonly result: 'failed';
  readonly pair: Pair;
  readonly cause: Cause;
  readonly otherCauses: readonly OtherCause[];
  readonly ageing: Ageing | undefined;
  /** A time that the pair needs to differ, but that may be a constant. */
  readonly fixedTime: AskedInput | undefined;
  readonly commands: readonly string[][];
  readonly fix: Fix;
}

export interface Pass extends Searched {
  readonly result: 'solved';
  readonly tried: number;
  /** The times that the formula rounds to a coarser unit. */
  readonly rounded: readonly string[];
  readonly jointFlags: Search['jointFlags'];
  readonly intFactor: Line['intFactor'];
}

export type Answer = Failure | Pass | ({ readonly result: 'invalid'; readonly isQuestion?: boolean } & Problem);

/** How many times harder than a level this tab searches. */
export const EFFORT = 8;
const CHECK_EACH_BRANCH =
  'A condition hides a sort key, so the order can’t be guessed. Check each branch on its own. That doesn’t compare jobs from different branches.';

/** Checks a formula against a question. */
export function* check(line: Line | Problem, question: Question): Steps<Answer> {
  if ('problem' in line) return { result: 'invalid', ...line };
  const unknown = question.inputs.filter(({ kind, value }) => kind === 'constant' && !readConstant(value));
  if (unknown.length > 0) {
    const names = list(unknown.map(({ name }) => code(name)));
    const problem = `What ${unknown.length > 1 ? 'are the values' : 'is the value'} of ${names}? Enter ${unknown.length > 1 ? 'them' : 'it'} below.`;
    return { result: 'invalid', problem, isQuestion: true };
  }
  const filled = fillConstants(line, question.inputs);
  const search = toSearch(filled, question);
  const { formula, ordering, rounded, jointFlags } = search;
  const problem = findProblem(ordering);
  if (problem) return { result: 'invalid', problem };
  try {
    const { pair, tried } = yield* searchInSteps(formula, ordering, EFFORT);
    const used = question.inputs.filter(({ name }) => filled.names.includes(name));
    if (pair && !question.isOrderConfirmed && (hasHiddenKey(filled, used, question) || isDueToFlags(search, pair)))
      return { result: 'invalid', problem: CHECK_EACH_BRANCH, isQuestion: true };
    const doubt = findDoubt(filled, question.inputs);
    const otherUnit = yield* findOtherUnit(filled, question, !pair, EFFORT);
    const limits = yield* findLimits(filled, question, pair, EFFORT);
    const dueTime = findPrioritizedDueTime(used, question.inferred.keys[0]?.name);
    const searched = { ordering, doubt, otherUnit, limits, dueTime };
    if (!pair)
      return {
        result: 'solved',
        ...searched,
        tried,
        rounded,
        jointFlags,
        intFactor: line.intFactor,
        picture: stageSample(search),
      };
    const cause = findCause(formula, ordering, pair);
    const ageing = findAgeing(formula, ordering, pair, cause);
    const picture = stagePair(formula, ordering, pair, namePair(ordering), cause);
    return {
      result: 'failed',
      ...searched,
      // With ageing, neither job has been wronged.
      picture: ageing ? { ...picture, focus: undefined, overtaker: undefined } : picture,
      pair,
      cause,
      otherCauses: listOtherCauses(search, limits, cause),
      ageing,
      fixedTime: findFixedTime(filled, question.inputs, pair),
      commands: listCommands(formula, ordering, pair),
      fix: yield* suggestFix(line, question, EFFORT),
    };
  } catch (error) {
    if (error instanceof NotFiniteError) return { result: 'invalid', problem: error.message };
    throw error;
  }
}

/** Whether joint flags alone invert a pair, as in `a ? 1 : b ? 0 : 2`, whose tiers no list of sort keys describes. */
function isDueToFlags({ formula, ordering, jointFlags }: Search, { first, second, key }: Pair): boolean {
  if (!jointFlags.includes(key)) return false;
  const twin = new Map([...first, ...jointFlags.map((name) => [name, second.get(name)!] as const)]);
  return (scoreOf(formula, first) - scoreOf(formula, twin)) * (ordering.isHighestFirst ? -1 : 1) > 0;
}

/** Says why an ordering can't be searched, if it can't. */
function findProblem({ variables, keys }: Ordering): string | undefined {
  if (variables.length === 0) return 'This formula has no variables, so every job gets the same score.';
  if (variables.length > MAX_VARIABLES) return `Use at most ${MAX_VARIABLES} variables.`;
  for (const variable of variables) {
    const { name, kind, min, max } = variable;
    if (min > max) return `The range of ${code(name)} ends before it starts.`;
    if (!Number.isSafeInteger(max - min)) return `The range of ${code(name)} has more than 2⁵³ values. Narrow it.`;
    if (kind === 'counter' && gapOf(variable) === 0)
      return `Two jobs never share a counter, so ${code(name)} needs a wider range or gap.`;
  }
  const canDiffer = variables.some(
    (variable) => gapOf(variable) > 0 && keys.some(({ name }) => name === variable.name),
  );
  return canDiffer ? undefined : 'Two jobs can’t differ in any sort key. Widen a range or a gap.';
}

/** Builds a picture of two neighbouring jobs from the start of the ranges, for when there is no wrong pair to show. */
export function stageSample({ formula, ordering }: Search): LinePicture {
  const { variables, keys } = ordering;
  const jobAt = (step: number): Values =>
    new Map(variables.map((variable) => [variable.name, variable.min + Math.min(step, gapOf(variable))]));
  const [low, high] = [jobAt(0), jobAt(1)];
  const key = keys.find(({ name }) => low.get(name) !== high.get(name))!;
  const [first, second] = key.isDescending ? [high, low] : [low, high];
  return stagePair(formula, ordering, { first, second, key: key.name }, namePair(ordering));
}
