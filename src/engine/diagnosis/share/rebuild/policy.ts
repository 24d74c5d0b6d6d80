import type { PastedReply } from '../../parse/index.ts';

/** Stands in for anything that a copy leaves out. It is neither a number nor a wildcard. */
export const REMOVED = '(removed)';

/** Times and durations are in ms. */
export type NumberKind = 'time' | 'duration' | 'count' | 'counter' | 'bytes';

/** Decides what a copy contains for each type of parsed value. All strings are byte strings. */
export interface Policy {
  includes(reply: PastedReply): boolean;
  /** Whether to keep a name in the output of KEYS or SCAN. */
  includesKey(name: string): boolean;
  /** Takes and returns `prefix:name`. */
  queue(name: string): string;
  key(name: string): string;
  pattern(glob: string): string;
  id(member: string, key?: string): string;
  score(score: number, key?: string): number;
  /** Returns undefined to leave the number out. */
  number(value: number, kind: NumberKind): number | undefined;
  /** `key` is undefined for the properties of a dumped object. */
  field(name: string, value: string, key: string | undefined): readonly [name: string, value: string];
  /** The contents of a string key. */
  value(value: string, key: string): string;
  /** Text with no known structure. */
  text(text: string): string;
}
