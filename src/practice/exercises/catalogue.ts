import type { LessonExercise } from './exercise.ts';

const modules = import.meta.glob<LessonExercise>('./*/index.ts', { import: 'exercise', eager: true });

/** Keyed by folder name. Progress and drafts are stored under that name, so keep it once it is released. */
export const EXERCISES: ReadonlyMap<string, LessonExercise> = new Map(
  Object.entries(modules).map(([path, exercise]) => [path.split('/')[1]!, exercise]),
);
