import { contentOf } from '#redis/index.ts';
import type { Value } from '#redis/structures/value.ts';
import { entriesOf, type Entry } from '#ui/keys/entries.ts';

export type { Entry };

/** The first entries of a value of any type, in the value's own order. */
export const listEntries = (value: Value, max: number): Entry[] => entriesOf(contentOf(value, max));
