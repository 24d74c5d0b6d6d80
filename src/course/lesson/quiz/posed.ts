import { formatCommand, formatReply, toText } from '#engine/redis/index.ts';
import type { Exchange } from '#engine/replay/index.ts';
import type { Span } from '#ui/CodeLines.tsx';
import { findUnbreakable } from '../code/unbreakable.ts';
import { solve, type Answer, type Question } from './question.ts';
import { QUESTIONS, type QuestionName } from '../questions/index.ts';
import { randomOf } from '../questions/random.ts';
import type { Answered } from '../commands/typed.ts';

/** What is asked, without the commands that find the answer. */
export type Asked<Any extends Question = Question> = Any extends Question ? Omit<Any, 'given' | 'answer'> : never;

/** A question with its answer, as a page carries it: nothing is left to run. */
export interface Posed {
  readonly asked: Asked;
  /** For each line of the listing, the parts that must not wrap. */
  readonly unbreakable: readonly (readonly Span[])[];
  readonly given: readonly Answered[];
  readonly answer: Answer;
  /** The commands that show it, with their replies. */
  readonly evidence: readonly Answered[];
}

/** The characters that a listing loses to its line numbers and its card. */
const GUTTER = 4;

/** Generates a variant of a question and solves it. */
export function pose(name: QuestionName, seed: number): Posed {
  const question = shuffleOptions(QUESTIONS[name](seed), hashOf(`${name} ${seed}`));
  const { given, answer: _, ...asked } = question;
  const { answer, evidence } = solve(question);
  const unbreakable = asked.listing?.split('\n').map((line) => findUnbreakable(line, GUTTER)) ?? [];
  return {
    asked,
    unbreakable,
    given: given.map((words) => typedAs(words.map(String))),
    answer,
    evidence: evidence.map(exchanged),
  };
}

/** Shuffling by the seed alone would give every question with that seed its answer in the same position. */
const hashOf = (text: string): number =>
  [...text].reduce((hash, letter) => (hash * 31 + letter.charCodeAt(0)) % 1_000_003, 0);

/** Numbers are easier to scan in order, and sorting them gives nothing away either. */
function shuffleOptions(question: Question, seed: number): Question {
  if (question.kind !== 'pick') return question;
  const isNumeric = question.options.every((option) => /^-?[\d.]+$/.test(option));
  const shuffled = randomOf(seed).shuffled(question.options);
  return { ...question, options: isNumeric ? shuffled.toSorted((a, b) => Number(a) - Number(b)) : shuffled };
}

function exchanged({ command, reply }: Exchange): Answered {
  return { ...typedAs(command), reply: formatReply(reply) };
}

function typedAs(words: readonly string[]): Answered {
  return { command: toText(formatCommand(words)), comment: '' };
}
