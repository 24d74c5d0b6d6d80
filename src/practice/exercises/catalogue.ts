import type { Exercise } from './exercise.ts';

const modules = import.meta.glob<Exercise>('./*/index.ts', { import: 'exercise', eager: true });

/** Keyed by folder name. Progress and drafts are stored under that name, so keep it once it is released. */
export const EXERCISES: ReadonlyMap<string, Exercise> = new Map(
  Object.entries(modules).map(([path, exercise]) => [path.split('/')[1]!, exercise]),
);
