/**
 * Reads the settings that links and drafts first had: one complete `ordering`, in which guesses and choices look alike.
 * Whatever matches that release's examples or defaults is treated as a guess, so those values must never change here.
 */
import { isTime, type Ordering, type Variable } from '../search/ordering.ts';
import { EXAMPLES } from './examples.ts';
import { guessInput, RANGES } from './inputs.ts';
import type { Choice } from './question.ts';
import { isTooFine } from './rescale.ts';
import type { Saved } from './saved-text.ts';

/** Each example's order, as `writeOrder` gives it, and the ranges in which it differed from the defaults. */
const FIRST_EXAMPLES: Readonly<Record<string, readonly [order: string, ranges: string]>> = {
  'Priority and time': ['priority now', ''],
  BullMQ: ['priority counter', 'priority 1 1000, counter 1 5000000000'],
  Leaderboard: ['-points now (highest first)', 'points 0 10000'],
  'Priority only': ['priority arrival', ''],
};

const writeOrder = ({ keys, isHighestFirst }: Ordering): string =>
  keys.map(({ name, isDescending }) => (isDescending ? '-' : '') + name).join(' ') +
  (isHighestFirst ? ' (highest first)' : '');

/** Returns what that release guessed about a name, given the kind that it was saved with. */
function firstGuess({ name, kind }: Variable): Variable {
  const words = name.replaceAll(/[._$]|(?<=[a-z])(?=[A-Z])/g, ' ').toLowerCase();
  const isTimeName =
    /\b(?:now|t|ts|time|timestamp|at|date|created|due|deadline|epoch|unix)\b/.test(words) &&
    !/\b(?:delay|wait|elapsed|duration|lap)\b/.test(words);
  const unit = /\b(?:s|secs?|seconds|unix)$/.test(words) ? 'seconds' : 'milliseconds';
  const isCounter = /\b(?:counter|arrival|seq|sequence|serial)\b|^(?:job )?id$/.test(words);
  const isPriority = kind === 'whole' && /\b(?:p|prio|priority|tier)\b/.test(words);
  const isPoints = kind === 'whole' && /\b(?:points|score|votes|bid)\b/.test(words);
  return {
    name,
    kind: isCounter ? 'counter' : isTimeName ? unit : 'whole',
    ...(isPriority ? { min: 1, max: 10 } : isPoints ? { min: 0, max: 1e6 } : RANGES[kind]),
    isDeadline: isTime({ kind }) && /\b(?:due|deadline|run|expires?|scheduled)\b/.test(words),
  };
}

function toChoice(variable: Variable, isKey: boolean): Choice[] {
  const { name, kind, min, max, maxGap, isDeadline = false } = variable;
  const guess = firstGuess(variable);
  const isRangeChosen = min !== guess.min || max !== guess.max;
  if (kind === guess.kind && !isRangeChosen && maxGap === undefined && isDeadline === guess.isDeadline) return [];
  // A range of one value was the only way to give a constant.
  if (kind === 'whole' && min === max && !isKey) return [{ name, kind: 'constant', value: String(min) }];
  // A finer unit couldn't be chosen, so a time such as `now_ns` was saved in ms.
  const named = guessInput(name);
  const unit = kind === 'milliseconds' && (isTooFine(named) || named.kind === 'microseconds') ? named.kind : kind;
  const factor = unit === 'microseconds' && Number.isSafeInteger(max * 1000) ? 1000 : 1;
  const range = isRangeChosen && { min: min * factor, max: max * factor };
  return [{ name, kind: unit, ...range, ...(maxGap !== undefined && { maxGap: maxGap * factor }), isDeadline }];
}

/** Keeps the formula and what the reader chose. */
export function fromFirstFormat(text: string, ordering: Ordering): Saved {
  const { variables, keys, isHighestFirst } = ordering;
  const isKey = (name: string): boolean => keys.some((key) => key.name === name);
  const choices = variables.flatMap((variable) => toChoice(variable, isKey(variable.name)));
  const [title, [, ranges] = []] =
    Object.entries(FIRST_EXAMPLES).find(([, [order]]) => order === writeOrder(ordering)) ?? [];
  const chosen = choices.map(({ name, min, max, maxGap }) => `${name} ${min} ${max}${maxGap ?? ''}`).join(', ');
  const example = EXAMPLES.find((one) => one.title === title && one.text === text)?.title;
  const others = variables.map(({ name }) => name).filter((name) => !isKey(name));
  const order = title === undefined ? { keys, isHighestFirst, others, isUnconfirmed: true } : undefined;
  return { text, settings: { order, choices: chosen === ranges ? [] : choices, ignoresFlags: true }, example };
}
