import { Redis, type Send } from '#engine/redis/index.ts';
import type { Exchange } from '#engine/replay/index.ts';

/** A command's name and arguments: byte strings, or numbers that print as they do in JavaScript. */
export type Words = readonly (string | number)[];

interface Common {
  /** A sentence or two. Text may contain `code` in backticks. */
  readonly prompt: string;
  /** A short program to show under the prompt, with line numbers. */
  readonly listing?: string;
  /** Commands that have already run. The reader sees them, but not their replies. */
  readonly given: readonly Words[];
  /** Shows `given` only after the answer, because it would give the answer away. The prompt must then be enough. */
  readonly hidesGiven?: boolean;
  /** Finds the right answer. The commands that it sends are shown afterwards as evidence. */
  readonly answer: (send: Send) => Answer;
  /** Why the answer is right, in a sentence or two. */
  readonly why: string;
}

/** Multiple choice. */
export interface PickQuestion extends Common {
  readonly kind: 'pick';
  /** They are shuffled, unless they are all numbers. */
  readonly options: readonly string[];
  /** Whether the options are sentences. Otherwise each is set as code. */
  readonly isProse?: boolean;
  /** What is wrong with an option, for the reader who picks it. */
  readonly feedback?: Readonly<Record<string, string>>;
}

/** A number to be typed. */
export interface NumberQuestion extends Common {
  readonly kind: 'number';
  /** The input's label, such as `Score`. */
  readonly label: string;
}

/** Items to be put in order. */
export interface OrderQuestion extends Common {
  readonly kind: 'order';
  readonly items: readonly string[];
  /** The labels of the top and the bottom, such as `first out`. */
  readonly ends: readonly [first: string, last: string];
}

export type Question = PickQuestion | NumberQuestion | OrderQuestion;

/** Returns the same variant for the same seed. Seeds count from 1. */
export type QuestionMaker = (seed: number) => Question;

/** What a reader answers: one option or number, or the items in order. */
export type Answer = readonly string[];

export interface Solution {
  readonly answer: Answer;
  /** The commands that show it, with their replies. */
  readonly evidence: readonly Exchange[];
}

/** Answers a question by running its commands on an empty simulator. */
export function solve({ given, answer }: Question): Solution {
  const redis = new Redis();
  const call = (words: Words): Exchange => {
    const command = words.map(String);
    return { command, reply: redis.call(...command) };
  };
  given.forEach(call);
  const evidence: Exchange[] = [];
  const send: Send = (...words) => {
    const exchange = call(words);
    evidence.push(exchange);
    return exchange.reply;
  };
  return { answer: answer(send), evidence };
}
