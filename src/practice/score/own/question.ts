/** The question that a formula is checked against: what the reader chose, with guesses for everything else. */
import type { Formula } from '../formula/formula.ts';
import { fillConstants } from './constants.ts';
import { findFlags, NO_FLAGS } from './flags.ts';
import { inferOrder, listHeld, type Order } from './infer-order.ts';
import { findKindInContext, guessInput, isBooleanName, isKnownClock, type Input } from './inputs.ts';

export const MAX_VARIABLES = 8;

/** The parts of an input that have been set. */
export type Choice = Partial<Input> & Pick<Input, 'name'>;

export interface ChosenOrder extends Order {
  /** The variables that were deliberately not made keys. */
  readonly others: readonly string[];
  /** Set if the reader may not have chosen the keys' directions, so that no formula is suggested for them yet. */
  readonly isUnconfirmed?: boolean;
}

/** Only what has been chosen, so that the rest follows the formula. */
export interface Settings {
  readonly order?: ChosenOrder | undefined;
  readonly choices: readonly Choice[];
  /** Set for a text that was saved before flags were guessed, so that it opens with the ranges that it had. */
  readonly ignoresFlags?: boolean | undefined;
}

export interface AskedInput extends Input {
  readonly isKindGuessed: boolean;
  readonly isRangeGuessed: boolean;
}

export interface Question extends Order {
  /** The keys first. */
  readonly inputs: readonly AskedInput[];
  readonly isOrderGuessed: boolean;
  readonly isOrderConfirmed: boolean;
  /** The order that the formula's weights and signs suggest. */
  readonly inferred: Order;
}

export const NO_SETTINGS: Settings = { choices: [] };

/** Fills in whatever the reader has not set. An example's settings and a suggestion's `units` count as guesses. */
export function askQuestion(formula: Formula, settings: Settings, example = NO_SETTINGS, units?: Choice[]): Question {
  const filled = fillConstants(formula, settings.choices);
  const flags = settings.ignoresFlags ? NO_FLAGS : findFlags(formula);

  function describe(name: string): AskedInput {
    const [suggested, chosen] = [example, settings].map(({ choices }) => choices.find((one) => one.name === name));
    const isClock = isKnownClock(formula, name);
    const kept = units?.find((one) => one.name === name);
    const kind = chosen?.kind ?? (isClock ? undefined : (kept?.kind ?? findKindInContext(formula, name, filled)));
    const named = guessInput(name, kind);
    const literal = flags.literals.get(name);
    let guess = kept?.kind === named.kind ? { ...named, ...kept } : named;
    if (literal && (chosen?.kind ?? 'constant') === 'constant')
      guess = { ...guessInput(name, 'constant'), value: literal };
    else if (flags.names.includes(name) && named.kind !== 'constant' && (chosen?.kind ?? 'whole') === 'whole')
      guess = { name, kind: 'whole', min: 0, max: 1, isFlag: (chosen?.min ?? 0) === 0 && (chosen?.max ?? 1) === 1 };
    const isKindGuessed = chosen?.kind === undefined && !isClock;
    const isRangeGuessed = guess.kind !== 'constant' && chosen?.max === undefined;
    const isBoolean = flags.names.includes(name) || (!settings.ignoresFlags && isBooleanName(name));
    return {
      ...guess,
      ...(isBoolean && { isBoolean }),
      ...(guess.kind === guessInput(name).kind && suggested),
      ...chosen,
      isKindGuessed,
      isRangeGuessed,
    };
  }

  const used = formula.names.map(describe);
  const inferred = inferOrder(formula, used);
  const fitted = settings.order && fitOrder(settings.order, used, inferred);
  const { keys, isHighestFirst } = fitted ?? example.order ?? inferred;
  const isKey = (name: string): boolean => keys.some((key) => key.name === name);
  const held = listHeld(formula, used);
  const others = used
    .filter(({ name }) => !isKey(name))
    // A longer delay is meant to put a job behind, so only jobs with the same delay are compared.
    .map((input) => (held.includes(input) ? { maxGap: 0, ...input } : input));
  const isOrderGuessed = fitted === undefined || fitted !== settings.order;
  return {
    inputs: [...keys.map(({ name }) => describe(name)), ...others],
    keys,
    isHighestFirst,
    isOrderGuessed,
    isOrderConfirmed: !isOrderGuessed && !fitted.isUnconfirmed,
    inferred,
  };
}

/**
 * Adapts a chosen order to the formula, or returns undefined if it was about another formula. A new variable replaces
 * a key that the formula has lost, in its direction. Otherwise that key stays, so that the search can report it as missing.
 */
function fitOrder(order: ChosenOrder, used: readonly Input[], inferred: Order): ChosenOrder | undefined {
  const inputOf = (name: string): Input | undefined => used.find((input) => input.name === name);
  const known = new Set([...order.keys.map(({ name }) => name), ...order.others]);
  const added = inferred.keys.filter(({ name }) => !known.has(name));
  if (order.keys.some(({ name }) => inputOf(name)?.kind === 'constant')) return undefined;
  if (added.length === 0 || order.keys.every(({ name }) => inputOf(name))) return order;
  if (!order.keys.some(({ name }) => inputOf(name))) return undefined;
  const keys = order.keys.map((key) => (inputOf(key.name) ? key : { ...key, name: added.shift()?.name ?? key.name }));
  return { ...order, keys };
}

/** Lists the variables that are not sort keys. */
export const listOthers = ({ inputs, keys }: Question): AskedInput[] =>
  inputs.slice(keys.length).filter(({ kind }) => kind !== 'constant');

/** Returns the settings with an order that the reader has chosen for this question. */
export function chooseOrder(
  settings: Settings,
  { inputs }: Question,
  { keys, isHighestFirst }: Order,
  isUnconfirmed = false,
): Settings {
  // With nothing to sort by, there is no order to remember.
  if (keys.length === 0) return { ...settings, order: undefined };
  const others = inputs.map(({ name }) => name).filter((name) => !keys.some((key) => key.name === name));
  return { ...settings, order: { keys, isHighestFirst, others, ...(isUnconfirmed && { isUnconfirmed }) } };
}

/** Returns the settings with a change to one input. Another kind has other units, so it discards the old range. */
export function chooseInput(settings: Settings, { name, kind }: Input, change: Partial<Input>): Settings {
  const isSameKind = (change.kind ?? kind) === kind;
  const earlier = isSameKind ? settings.choices.find((choice) => choice.name === name) : undefined;
  const rest = settings.choices.filter((choice) => choice.name !== name);
  return { ...settings, choices: [...rest, { ...earlier, ...change, name }] };
}

/** Lists the guessed units that a suggested formula would lose, because it lacks what they came from. */
export function listLostGuesses(settings: Settings, { inputs }: Question, suggested: Formula): Choice[] {
  const next = askQuestion(suggested, settings).inputs;
  return inputs.flatMap(({ name, kind }) =>
    next.some((input) => input.name === name && input.kind !== kind) ? [{ name, kind }] : [],
  );
}
