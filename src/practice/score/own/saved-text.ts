/** The formula and its settings as one text, which is what a draft and a link hold. */
import { MAX_FORMULA_LENGTH } from '../formula/parse.ts';
import type { Ordering } from '../search/ordering.ts';
import { isOrdering } from './settings.ts';

export interface Question {
  readonly text: string;
  readonly ordering: Ordering;
}

export const writeQuestion = ({ text, ordering }: Question): string => JSON.stringify({ text, ordering });

/** Reads a saved text. Returns undefined if it is damaged. */
export function readQuestion(saved: string): Question | undefined {
  try {
    const { text, ordering } = JSON.parse(saved);
    return typeof text === 'string' && isOrdering(ordering) ? { text, ordering } : undefined;
  } catch {
    return undefined;
  }
}

/** Says why a link's text is refused, if it is. */
export function findLinkProblem(linked: string): string | undefined {
  const question = readQuestion(linked);
  if (!question) return 'its settings are damaged';
  return question.text.length > MAX_FORMULA_LENGTH
    ? `its formula has more than ${MAX_FORMULA_LENGTH} characters`
    : undefined;
}
