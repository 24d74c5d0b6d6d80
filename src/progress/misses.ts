/** The questions that the reader got wrong. They have their own key, so older releases can still read progress. */
import { withBase } from '#lib/base-path.ts';
import { read, write } from './storage.ts';

const KEY = withBase('/missed-questions').slice(1);

export const getMisses = (): string[] => read(KEY)?.match(/\S+/g) ?? [];

export function setMisses(names: readonly string[]): void {
  write(KEY, [...new Set(names)].join(' ') || null);
}

export const addMisses = (names: readonly string[]): void => setMisses([...getMisses(), ...names]);

export const removeMiss = (name: string): void => setMisses(getMisses().filter((other) => other !== name));
