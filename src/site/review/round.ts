import { randomOf } from '#course/lesson/questions/random.ts';
import { pose, type Posed } from '#course/lesson/quiz/posed.ts';
import { hasAnswered, hasMissed, ROUND_LENGTH, type History, type ReviewQuestion } from './selection.ts';

export type Round = readonly (ReviewQuestion & { readonly seed: number; readonly posed: Posed })[];

/**
 * Picks at most {@link ROUND_LENGTH} questions, and a variant of each. Missed questions come first, then those that
 * have never been answered.
 * @param recent the questions of earlier rounds, which come last unless they were missed
 */
export function createRound(
  questions: readonly ReviewQuestion[],
  history: History,
  recent: readonly string[],
  seed: number,
): Round {
  function rank(question: ReviewQuestion): number {
    if (hasMissed(history, question)) return 0;
    if (recent.includes(question.name)) return 3;
    return hasAnswered(history, question) ? 2 : 1;
  }
  return randomOf(seed)
    .shuffled(questions)
    .toSorted((a, b) => rank(a) - rank(b))
    .slice(0, ROUND_LENGTH)
    .map((question) => {
      const fresh = freshSeed(question, seed);
      return { ...question, seed: fresh, posed: pose(question.name, fresh) };
    });
}

/** Avoids the variant that the lesson opens with. Consecutive seeds differ, so one retry is enough. */
function freshSeed({ name, lessonSeed }: ReviewQuestion, seed: number): number {
  const situation = (variant: number): string => {
    const { asked, given } = pose(name, variant);
    return JSON.stringify([asked.prompt, given]);
  };
  return situation(seed) === situation(lessonSeed) ? seed + 1 : seed;
}
