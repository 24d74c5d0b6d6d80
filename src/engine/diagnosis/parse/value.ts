/** A reply's structure, independent of the format it was printed in. */
export type Value = Word | List | Dict;

export interface Word {
  /** `bare` is an unquoted token such as a number. `gap` stands for an omitted element. */
  readonly kind: 'text' | 'bare' | 'nil' | 'error' | 'gap';
  readonly bytes: string;
  /** Zero-based. */
  readonly line: number;
}

export interface List {
  readonly kind: 'list';
  readonly items: readonly Value[];
  readonly line: number;
}

export interface Dict {
  readonly kind: 'dict';
  readonly entries: readonly (readonly [key: string, value: Value])[];
  readonly line: number;
}

export const isWord = (value: Value | undefined): value is Word => value !== undefined && 'bytes' in value;
export const isList = (value: Value | undefined): value is List => value?.kind === 'list';
export const isNil = (value: Value | undefined): boolean => value?.kind === 'nil';
export const isDict = (value: Value | undefined): value is Dict => value?.kind === 'dict';

export const listOf = (items: readonly Value[]): List => ({ kind: 'list', items, line: items[0]?.line ?? 0 });

/** Whether more than half of the items pass the test. */
export function areMostly<T>(items: readonly T[], test: (item: T) => boolean): boolean {
  let missing = Math.floor(items.length / 2) + 1;
  return items.some((item) => test(item) && --missing === 0);
}

/** Bounds recursion. Real replies are far shallower. */
export const MAX_DEPTH = 40;

/** Where a reply is missing elements: `| head` removes the end, and `| grep` can remove any. */
export type Cut = 'start' | 'middle' | 'end' | 'anywhere';

/** One or more adjacent replies. */
export interface Reading {
  readonly values: readonly Value[];
  /** The index of the first line that was not consumed. */
  readonly end: number;
  readonly cut?: Cut | undefined;
  /** Whether a header identifies the data as scores. */
  readonly isLabelled?: boolean;
  /** Notes on skipped lines. Line numbers are zero-based. */
  readonly notes?: readonly Note[];
}

export interface Note {
  readonly line: number;
  readonly message: string;
}
