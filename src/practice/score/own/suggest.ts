/** Decides what to offer in place of a formula that failed. */
import { parseLine, type Line } from '../formula/line.ts';
import { searchInSteps, type Steps } from '../search/find-pair.ts';
import type { Ordering, Variable } from '../search/ordering.ts';
import { listPackings } from '../search/packing.ts';
import { listConditions } from './flags.ts';
import { isKnownClock, listDelays } from './inputs.ts';
import { listOthers, type Question } from './question.ts';
import { isTooFine } from './rescale.ts';

export type Fix =
  /** A packing of every key, which passed the same search. */
  | { readonly kind: 'formula'; readonly text: string }
  /** No packing fits. `bits` is the size of the tightest. */
  | { readonly kind: 'too-wide'; readonly bits: number }
  /** A packing would treat these variables as numbers, would drop them, or can't hold their unit. */
  | { readonly kind: 'conditions' | 'not-keys' | 'too-fine'; readonly names: readonly string[] }
  /** A packing would destroy a due time, and could reverse an order that is only a guess. */
  | { readonly kind: 'due-time' | 'unconfirmed' };

/** Suggests a formula only if it keeps every variable, in the order and directions that the reader has confirmed. */
export function* suggestFix(original: Line, question: Question, effort: number): Steps<Fix> {
  const { inputs, keys, isHighestFirst } = question;
  if (listDelays(inputs).length > 0) return { kind: 'due-time' };
  const conditions = listConditions(original).filter((name) =>
    inputs.some((input) => input.name === name && input.kind !== 'constant'),
  );
  if (conditions.length > 0) return { kind: 'conditions', names: conditions };
  const [others, fine] = [listOthers(question), inputs.filter(isTooFine)];
  if (fine.length > 0) return { kind: 'too-fine', names: fine.map(({ name }) => name) };
  if (others.length > 0) return { kind: 'not-keys', names: others.map(({ name }) => name) };
  if (!question.isOrderConfirmed) return { kind: 'unconfirmed' };
  const ordering: Ordering = { keys, isHighestFirst, variables: inputs.slice(0, keys.length) as readonly Variable[] };
  const { formulas, bits } = listPackings(isKnownClock(original, 'now') ? withClockCall(ordering) : ordering);
  for (const packing of formulas) {
    // In PHP, `1e13` is a float, which Predis would round.
    const text = original.language === 'PHP' ? packing.replaceAll(/\b1e(\d+)/g, '10 ** $1') : packing;
    const formula = parseLine(text);
    if ('term' in formula && !(yield* searchInSteps(formula, ordering, effort)).pair) return { kind: 'formula', text };
  }
  return { kind: 'too-wide', bits };
}

/** Spells `now` as the reader did. The parser reads it back as `now`. */
function withClockCall(ordering: Ordering): Ordering {
  return { ...ordering, keys: ordering.keys.map(respell), variables: ordering.variables.map(respell) };
}

const respell = <T extends { name: string }>(item: T): T =>
  item.name === 'now' ? { ...item, name: 'Date.now()' } : item;
