import type { Arg } from './action.ts';

/** Integers from `min` to `max`, inclusive. */
export interface Whole {
  readonly min: number;
  readonly max: number;
}

/** One of a few values, each with a label. */
export interface OneOf<T extends string> {
  readonly words: readonly T[];
  readonly labels: Readonly<Record<T, string>>;
  /** If set, any other text up to this length is accepted too. */
  readonly maxLength?: number;
}

/** The values an action’s argument accepts. Controls, links and tests all read it. */
export type Domain<T extends Arg> = [T] extends [string] ? OneOf<T> : Whole;

export function whole(min: number, max: number): Whole {
  return { min, max };
}

/** @param words values mapped to labels, or a list of values that are their own labels */
export function oneOf<const T extends string>(words: readonly T[] | Readonly<Record<T, string>>): OneOf<T> {
  const labels = Array.isArray(words) ? Object.fromEntries(words.map((word: T) => [word, word])) : words;
  return { words: Object.keys(labels) as T[], labels: labels as Readonly<Record<T, string>> };
}

/** Every value as a string, for a select. */
export function numbersIn({ min, max }: Whole): string[] {
  return Array.from({ length: max - min + 1 }, (_, index) => String(min + index));
}

/** Parses an argument from a link. @returns undefined if it is outside the domain */
export function readArg(domain: Whole | OneOf<string>, text: string): Arg | undefined {
  if ('words' in domain) {
    return text.length <= (domain.maxLength ?? 0) ? text : domain.words.find((word) => word === text);
  }
  const value = Number(text);
  return /^-?\d+$/.test(text) && value >= domain.min && value <= domain.max ? value : undefined;
}

/** Describes a domain for an error message. */
export function expected(domain: Whole | OneOf<string>): string {
  if ('min' in domain) return `a whole number from ${domain.min} to ${domain.max}`;
  return domain.maxLength ? `a string of at most ${domain.maxLength} characters` : `one of ${domain.words.join(', ')}`;
}
