import type { Exercise } from '#practice/exercises/exercise.ts';

/** An exercise with a diagnosis in front of it. Text may contain `code` in backticks. */
export interface Incident<Report = unknown> {
  /** Its `title` and `symptom` give the cause away, so they are shown only after the diagnosis. */
  readonly exercise: Exercise<Report>;
  /** With its prefix, such as `bull:mail`. */
  readonly queue: string;
  /** When the reader is called, in ms since the start of the run. The logs and keys stop here. */
  readonly calledAt: number;
  readonly cause: string;
  readonly wrongCauses: readonly WrongCause[];
  readonly evidence: readonly Evidence[];
  readonly reading: readonly { readonly path: string; readonly title: string }[];
}

export interface WrongCause {
  readonly text: string;
  /** Names the evidence that rules it out, without naming the real cause. */
  readonly feedback: string;
}

/** A command that helps to settle the cause. Its reply is computed. */
export interface Evidence {
  readonly command: string;
  readonly meaning: string;
}
