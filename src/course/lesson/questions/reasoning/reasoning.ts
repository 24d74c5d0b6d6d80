import type { QuestionMaker } from '../../quiz/question.ts';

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

/** It has one variant, whose options `pose` shuffles. */
export function reasoning({ answer, mistakes, ...text }: Reasoning): QuestionMaker {
  return () => ({
    ...text,
    kind: 'pick',
    isProse: true,
    options: [answer, ...Object.keys(mistakes)],
    feedback: mistakes,
    given: [],
    answer: () => [answer],
  });
}
