/** Guesses the kind and range of each name in a formula, until the reader sets them. */
import { listTerms, type Formula } from '../formula/formula.ts';
import { unitOfClock, type TimeUnit } from '../formula/names.ts';
import { isEnqueueTime, isTime, SEARCH_UNITS, type Variable } from '../search/ordering.ts';

export type Kind = 'whole' | 'counter' | 'constant' | TimeUnit;

/** A variable or a named constant. The range and gap of a time in nanoseconds or fractional seconds are in ms. */
export interface Input extends Omit<Variable, 'kind'> {
  readonly kind: Kind;
  /** A constant's value, as it was typed. */
  readonly value?: string | undefined;
  /** Set if the formula only uses it as a condition, and it ranges from 0 to 1. */
  readonly isFlag?: boolean | undefined;
  /** Set for a flag with any range, and for a name such as `isRetry`. Neither is an amount of time. */
  readonly isBoolean?: boolean | undefined;
}

export const listFlags = (inputs: readonly Input[]): string[] =>
  inputs.flatMap(({ name, isFlag }) => (isFlag ? name : []));

// Fixed dates, so that a link gives the same answer whenever it is opened.
const [START, END] = [Date.UTC(2026, 0), Date.UTC(2040, 0)];
export const RANGES: Readonly<Record<Kind, { min: number; max: number }>> = {
  whole: { min: 0, max: 1000 },
  counter: { min: 1, max: 4e9 },
  constant: { min: 0, max: 0 },
  seconds: { min: START / 1000, max: END / 1000 },
  'fractional-seconds': { min: START, max: END },
  milliseconds: { min: START, max: END },
  microseconds: { min: START * 1000, max: END * 1000 },
  nanoseconds: { min: START, max: END },
};

/** Splits a name such as `job.createdAt` into lower-case words. */
export const wordsOf = (name: string): string =>
  name
    .replaceAll(/[^\p{L}\d]+|(?<=[a-z])(?=[A-Z])/gu, ' ')
    .trim()
    .toLowerCase();

export const QUESTION = /\b(?:is|has|was|can|should|needs)\b|\bflag$/;
const PRIORITY = /\b(?:p|pri|prio|priority|tier)\b/;
const POINTS = /\b(?:points?|score|votes?|likes|wins|kills|xp|bid)\b/;
const DURATION =
  /\b(?:delay|wait|elapsed|duration|lap|age|backoff|timeout|ttl|jitter|spent|taken|remaining|head start|penalty|offset)\b/;
const NAMED_DELAY =
  /\b(?:delay|wait|backoff|timeout|ttl|(?<!age?ing )interval|cooldown|countdown|attempts?|retry|retries)\b|(?:^|repeat |opts )every$|^(?:time|millis|seconds|minutes)$/;
// Any other amount of time, such as `head_start_ms`.
const TIME_WITH_UNIT = /\b(?:seconds|minutes)\b|\S (?:ms|msec|millis|milliseconds|secs?|s|mins?|hours)$/;
const DELAYS = [NAMED_DELAY, TIME_WITH_UNIT];
const TIME =
  /\b(?:now|t|ts|time|timestamp|at|date|created|(?:en)?queued|submitted|due|deadline|epoch|unix|millis|micros|nanos|microtime)\b/;
const UNITS: readonly (readonly [RegExp, TimeUnit])[] = [
  [/\b(?:ns|nsec|nanos?|nanoseconds?)\b/, 'nanoseconds'],
  [/\b(?:us|µs|usec|micros?|microseconds?|microtime)\b/, 'microseconds'],
  [/\b(?:ms|msec|millis?|milliseconds?)\b/, 'milliseconds'],
  [/\bto f$/, 'fractional-seconds'],
  [/\b(?:s|secs?|seconds?|unix|to i)$/, 'seconds'],
];

/** Whether a name asks a question, as `isRetry` does. One with a unit, such as `can_retry_after_ms`, doesn't. */
export const isBooleanName = (name: string): boolean =>
  QUESTION.test(wordsOf(name)) && !TIME_WITH_UNIT.test(wordsOf(name));

function isConstantName(name: string): boolean {
  const last = name.split(/\.|->|::/).at(-1)!;
  if (/^[A-Z][A-Z\d_]*$/.test(last)) return !/^(?:ID|NOW|TS|PRIORITY)$/.test(last);
  return /^max\b|\b(?:multiplier|factor|scale|shift|span|base)$/.test(wordsOf(last));
}

function guessVariableKind(name: string): Kind {
  const words = wordsOf(name);
  if (name === 'time()') return 'seconds';
  if (/\b(?:counter|arrival|seq|sequence|serial|increment)\b|^(?:(?:job|task) (?:get )?)?id$/.test(words))
    return 'counter';
  if (DURATION.test(words) || !TIME.test(words)) return 'whole';
  return UNITS.find(([unit]) => unit.test(words))?.[1] ?? 'milliseconds';
}

const guessKind = (name: string): Kind => (isConstantName(name) ? 'constant' : guessVariableKind(name));

/** Guesses what a name holds. @param kind defaults to a guess too */
export function guessInput(name: string, kind: Kind = unitOfClock(name) ?? guessKind(name)): Input {
  const words = wordsOf(name);
  const input = { name, kind, ...RANGES[kind] };
  if (isTime(input) && /\b(?:due|deadline|run|expires?|scheduled)\b/.test(words)) return { ...input, isDeadline: true };
  if (kind !== 'whole' || DURATION.test(words)) return input;
  if (/\b(?:attempts?|retry|retries)\b/.test(words)) return { ...input, max: 10 };
  if (PRIORITY.test(words)) return { ...input, min: 1, max: 10 };
  return POINTS.test(words) ? { ...input, max: 1e6 } : input;
}

/** Whether the formula gets this variable from a clock whose unit is documented, such as `Date.now()`. */
export function isKnownClock({ text, term }: Formula, name: string): boolean {
  return listTerms(term).some(
    (part) => part.kind === 'variable' && part.name === name && unitOfClock(text.slice(part.start, part.end)),
  );
}

/**
 * Guesses a kind from the rest of the formula, where that says more than the name.
 * @param filled the formula with its constants' values
 */
export function findKindInContext(formula: Formula, name: string, filled: Formula): Kind | undefined {
  // A formula needs a variable, so in `P * 1e13 + T` the capitals are only a style.
  if (formula.names.every(isConstantName)) return guessVariableKind(name);
  // Beside a clock, a bare `time` is how long to wait.
  const hasClock = formula.names.some((other) => other === 'time()' || isKnownClock(formula, other));
  return hasClock && /^\$?(?:time|millis)$/.test(name) ? 'whole' : findEpochUnit(filled, name);
}

/** Whether the name suggests a leaderboard, where the highest score comes first. */
export const isPoints = ({ name, kind }: Input): boolean => kind === 'whole' && POINTS.test(wordsOf(name));

/** Lists the inputs that seem to be a delay that is added to an enqueue time. */
export function listDelays<T extends Input>(inputs: readonly T[]): T[] {
  const delays = inputs.filter(
    ({ name, kind, isBoolean }) => kind === 'whole' && !isBoolean && DELAYS.some((delay) => delay.test(wordsOf(name))),
  );
  return inputs.some(isEnqueueTime) ? delays : [];
}

/**
 * Returns the name of a due time or a named delay if there is also a priority. An unfamiliar first sort key counts as a
 * priority only if there is a due time, because in a formula with a delay it is more often a count of attempts.
 */
export function findPrioritizedDueTime(inputs: readonly Input[], firstKey = ''): string | undefined {
  const isBoolean = inputs.find(({ name }) => name === firstKey)?.isBoolean;
  const isFamiliar = [POINTS, ...(isBoolean ? [] : [DURATION, ...DELAYS])].some((words) =>
    words.test(wordsOf(firstKey)),
  );
  const dueTime = inputs.find(({ isDeadline }) => isDeadline);
  const guessedPriority = dueTime && !isFamiliar ? firstKey : undefined;
  const isPriority = ({ name, kind }: Input): boolean =>
    kind === 'whole' && (PRIORITY.test(wordsOf(name)) || name === guessedPriority);
  const wait = dueTime ?? listDelays(inputs).find(({ name }) => NAMED_DELAY.test(wordsOf(name)));
  return inputs.some((input) => input !== wait && isPriority(input)) ? wait?.name : undefined;
}

/** Converts a value from the unit of an input's range to the unit that the formula sees. */
export const toFormulaUnit = ({ kind }: Input, value: number): number =>
  kind === 'nanoseconds' ? value * 1e6 : kind === 'fractional-seconds' ? value / 1000 : value;

/** Whether a time's name gives its unit, as `now_ms` does. */
export const hasUnitInName = (name: string): boolean =>
  name === 'time()' || unitOfClock(name) !== undefined || UNITS.some(([unit]) => unit.test(wordsOf(name)));

/** Guesses a time's unit from a date that the formula measures it from, as in `9999999999 - ts`. */
export function findEpochUnit({ term }: Formula, name: string): TimeUnit | undefined {
  if (hasUnitInName(name) || !isTime(guessInput(name))) return undefined;
  const [epoch = 0] = listTerms(term).flatMap((part) => {
    const operands = part.kind === 'operation' && part.operator === '-' ? part.operands : [];
    const isUsed = operands.some((operand) => operand.kind === 'variable' && operand.name === name);
    return operands.flatMap((operand) => (isUsed && operand.kind === 'number' ? operand.value : []));
  });
  return SEARCH_UNITS.find((_, index) => epoch >= 1e9 * 1000 ** index && epoch <= 1e10 * 1000 ** index);
}
