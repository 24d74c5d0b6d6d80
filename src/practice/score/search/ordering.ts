import type { Values } from '../formula/formula.ts';

/** A counter is different for every job. A time is a Unix time in that unit. */
export type VariableKind = 'whole' | 'counter' | 'seconds' | 'milliseconds';

/** Takes the whole numbers from `min` to `max`, inclusive. */
export interface Variable {
  readonly name: string;
  readonly kind: VariableKind;
  readonly min: number;
  readonly max: number;
  /** The largest difference between two jobs that are waiting together. Defaults to the whole range. */
  readonly maxGap?: number | undefined;
}

/** The order that a formula should produce. */
export interface Ordering {
  readonly variables: readonly Variable[];
  /** Up to three of the variables, the most significant first. */
  readonly keys: readonly { readonly name: string; readonly isDescending: boolean }[];
  readonly isHighestFirst: boolean;
}

/** Two jobs whose scores tie, or put them in the wrong order. */
export interface Pair {
  /** The job that should run first. */
  readonly first: Values;
  readonly second: Values;
  /** The most significant key in which they differ. */
  readonly key: string;
}
