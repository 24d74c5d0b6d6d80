/** The order that the reader wants: its defaults, how it follows the formula, and how it is read back. */
import { code } from '#lib/words.ts';
import { parseFormula } from '../formula/parse.ts';
import { gapOf, isEnqueueTime, isRising, type Ordering, type Variable, type VariableKind } from '../search/ordering.ts';

export const MAX_KEYS = 3;
export const MAX_VARIABLES = 8;

// Fixed dates, so that a link gives the same answer whenever it is opened.
const [START, END] = [Date.UTC(2026, 0), Date.UTC(2040, 0)];
const RANGES: Readonly<Record<VariableKind, { min: number; max: number }>> = {
  whole: { min: 0, max: 1000 },
  counter: { min: 1, max: 4e9 },
  seconds: { min: START / 1000, max: END / 1000 },
  milliseconds: { min: START, max: END },
};

/** Splits a name such as `job.createdAt` into lower-case words. */
const wordsOf = (name: string): string => name.replaceAll(/[._$]|(?<=[a-z])(?=[A-Z])/g, ' ').toLowerCase();

function guessKind(words: string): VariableKind {
  if (/\b(?:counter|arrival|seq|sequence|serial)\b|^(?:job )?id$/.test(words)) return 'counter';
  if (/\b(?:delay|wait|elapsed|duration|lap)\b/.test(words)) return 'whole';
  if (!/\b(?:now|t|ts|time|timestamp|at|date|created|due|deadline|epoch|unix)\b/.test(words)) return 'whole';
  return /\b(?:s|secs?|seconds|unix)$/.test(words) ? 'seconds' : 'milliseconds';
}

const isDelay = ({ name, kind }: Variable): boolean =>
  kind === 'whole' && /\b(?:delay|wait|backoff|timeout|ttl|seconds|minutes)\b/.test(wordsOf(name));

/** Whether there is an enqueue time, and another variable whose name suggests a delay. */
export function hasDelayAndTime({ variables }: Ordering): boolean {
  return variables.some(isDelay) && variables.some(isEnqueueTime);
}

/** Guesses what a variable holds from its name. */
export function defaultVariable(name: string, kind = guessKind(wordsOf(name))): Variable {
  const words = wordsOf(name);
  const variable = { name, kind, ...RANGES[kind] };
  if (kind !== 'whole')
    return /\b(?:due|deadline|run|expires?|scheduled)\b/.test(words) ? { ...variable, isChosen: true } : variable;
  if (/\b(?:p|prio|priority|tier)\b/.test(words)) return { ...variable, min: 1, max: 10 };
  return /\b(?:points|score|votes|bid)\b/.test(words) ? { ...variable, max: 1e6 } : variable;
}

/**
 * Adapts saved settings to a formula's variables. A new variable takes the place of a key that the formula has lost.
 * Otherwise that key stays, so that the search can report it as missing.
 */
export function fitOrdering(saved: Ordering, names: readonly string[]): Ordering {
  const known = new Map(saved.variables.map((variable) => [variable.name, variable]));
  const added = names
    .filter((name) => !known.has(name))
    .map((name) => defaultVariable(name))
    .toSorted((a, b) => Number(isRising(a)) - Number(isRising(b)))
    .map((variable) => ({ name: variable.name, isDescending: saved.isHighestFirst && variable.kind === 'whole' }));
  const isUnrelated = added.length > 0 && !saved.keys.some(({ name }) => names.includes(name));
  const keys = isUnrelated
    ? added.slice(0, MAX_KEYS)
    : saved.keys.map((key) => (names.includes(key.name) ? key : (added.shift() ?? key)));
  const used = new Set([...names, ...keys.map(({ name }) => name)]);
  return { ...saved, keys, variables: Array.from(used, (name) => known.get(name) ?? defaultVariable(name)) };
}

/** Says why an ordering can't be searched, if it can't. */
export function findProblem({ variables, keys }: Ordering): string | undefined {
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

/** Checks the shape of settings from a link or a draft. */
export function isOrdering(value: unknown): value is Ordering {
  const { variables, keys, isHighestFirst } = (value ?? {}) as Record<string, unknown>;
  if (!Array.isArray(variables) || !Array.isArray(keys) || !variables.every(isVariable)) return false;
  const unused = new Set(variables.map(({ name }) => name));
  return (
    typeof isHighestFirst === 'boolean' &&
    unused.size === variables.length &&
    keys.length > 0 &&
    keys.length <= MAX_KEYS &&
    keys.every((key) => typeof key?.isDescending === 'boolean' && unused.delete(key.name))
  );
}

function isVariable(value: unknown): value is Variable {
  const { name, kind, min, max, maxGap = 0, isChosen = false } = (value ?? {}) as Record<string, unknown>;
  if (typeof name !== 'string' || typeof kind !== 'string' || typeof isChosen !== 'boolean') return false;
  const parsed = parseFormula(name);
  const isName = 'names' in parsed && parsed.names[0] === name;
  return isName && Object.hasOwn(RANGES, kind) && [min, max, maxGap].every(Number.isSafeInteger) && Number(maxGap) >= 0;
}
