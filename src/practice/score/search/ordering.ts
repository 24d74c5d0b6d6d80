import type { Values } from '../formula/formula.ts';

/** The units in which a time can be searched, the coarsest first. */
export const SEARCH_UNITS = ['seconds', 'milliseconds', 'microseconds'] as const;
export type SearchUnit = (typeof SEARCH_UNITS)[number];

/** A counter is different for every job. A time is a Unix time in that unit. */
export type VariableKind = 'whole' | 'counter' | SearchUnit;

/** Takes the whole numbers from `min` to `max`, inclusive. */
export interface Variable {
  readonly name: string;
  readonly kind: VariableKind;
  readonly min: number;
  readonly max: number;
  /** The largest difference between two jobs that are waiting together. Defaults to the whole range. */
  readonly maxGap?: number | undefined;
  /** Marks a time such as a deadline. Any other time is when the job was added, so it rises with a counter. */
  readonly isDeadline?: boolean | undefined;
}

/** The order that a formula should produce. */
export interface Ordering {
  readonly variables: readonly Variable[];
  /** Up to three of the variables, the most significant first. */
  readonly keys: readonly { readonly name: string; readonly isDescending: boolean }[];
  readonly isHighestFirst: boolean;
  /** Whether two jobs that differ in a key count as equal in it, in which case they aren't compared. */
  readonly isEquivalent?: ((key: string, a: Values, b: Values) => boolean) | undefined;
}

/** Two jobs whose scores tie, or put them in the wrong order. */
export interface Pair {
  /** The job that should run first. */
  readonly first: Values;
  readonly second: Values;
  /** The most significant key in which they differ. */
  readonly key: string;
}

/** Returns the variable with a name that the ordering is known to have. */
export const variableOf = ({ variables }: Ordering, name: string): Variable =>
  variables.find((variable) => variable.name === name)!;

/** What is needed to classify a variable, which may also be in a unit that the search doesn't use. */
type Classified = { readonly kind: string } & Pick<Variable, 'isDeadline'>;

export const isTime = ({ kind }: Classified): boolean => kind.endsWith('seconds');

/** Converts a time or a duration in a variable's unit to ms. */
export const toMs = ({ kind }: Classified, value: number): number =>
  kind === 'seconds' ? value * 1000 : kind === 'microseconds' ? value / 1000 : value;

export const isEnqueueTime = (variable: Classified): boolean => isTime(variable) && !variable.isDeadline;

/** Whether a job that is added later can never have a smaller value. */
export const isRising = (variable: Classified): boolean => variable.kind === 'counter' || isEnqueueTime(variable);

/** Returns the largest difference that two waiting jobs can have. */
export const gapOf = ({ min, max, maxGap = Infinity }: Variable): number => Math.min(maxGap, max - min);

export const clamp = ({ min, max }: Variable, value: number): number => Math.min(Math.max(value, min), max);
