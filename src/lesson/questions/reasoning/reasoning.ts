import type { QuestionMaker } from '../../quiz/question.ts';
import { randomOf } from '../random.ts';

/** A question that asks why, which line or which fix. Text may contain `code` in backticks. */
export interface Reasoning {
  readonly prompt: string;
  /** A short program to show under the prompt, with line numbers. */
  readonly listing?: string;
  readonly answer: string;
  readonly why: string;
  /** Each wrong option, and what to tell a reader who believes it. */
  readonly mistakes: Readonly<Record<string, string>>;
}

/** Its variants differ only in the order of the options. */
export function reasoning({ answer, mistakes, ...text }: Reasoning): QuestionMaker {
  return (seed) => ({
    ...text,
    kind: 'pick',
    isProse: true,
    options: randomOf(seed).shuffled([answer, ...Object.keys(mistakes)]),
    feedback: mistakes,
    given: [],
    answer: () => [answer],
  });
}
