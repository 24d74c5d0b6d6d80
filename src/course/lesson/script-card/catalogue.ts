import type { CardDefinition } from './definition.ts';

const modules = import.meta.glob<CardDefinition>('./cards/*.ts', { import: 'card', eager: true });

/** Keyed by file name, without `.ts`. */
export const SCRIPT_CARDS: ReadonlyMap<string, CardDefinition> = new Map(
  Object.entries(modules).map(([path, card]) => [path.slice('./cards/'.length, -'.ts'.length), card]),
);
