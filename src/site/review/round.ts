import { pose, type Posed } from '#lesson/quiz/posed.ts';
import type { QuestionName } from '#lesson/questions/index.ts';
import { randomOf } from '#lesson/questions/random.ts';

export interface ReviewQuestion {
  readonly name: QuestionName;
  readonly lesson: { readonly url: string; readonly title: string };
}

export type Round = readonly (ReviewQuestion & { readonly seed: number; readonly posed: Posed })[];

/** Shuffles the questions, puts the missed ones first and picks a variant of each. */
export function createRound(questions: readonly ReviewQuestion[], misses: readonly string[], seed: number): Round {
  return randomOf(seed)
    .shuffled(questions)
    .toSorted((a, b) => Number(misses.includes(b.name)) - Number(misses.includes(a.name)))
    .map((question) => ({ ...question, seed, posed: freshVariant(question.name, seed) }));
}

/** Avoids the variant that the lesson shows. Consecutive seeds always differ, so one retry is enough. */
function freshVariant(name: QuestionName, seed: number): Posed {
  const posed = pose(name, seed);
  return JSON.stringify(posed) === JSON.stringify(pose(name, 1)) ? pose(name, seed + 1) : posed;
}
