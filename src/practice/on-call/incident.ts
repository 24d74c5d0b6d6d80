import type { Exercise, Trial } from '#practice/exercises/exercise.ts';
import { supervise } from '#practice/exercises/supervise.ts';

/** An exercise with a diagnosis in front of it. Text may contain `code` in backticks. */
export interface Incident<Report = unknown> {
  /** Its `title` and `symptom` give the cause away, so they are shown only after the diagnosis. */
  readonly exercise: Omit<Exercise<Report>, 'trials'> & { readonly goal: string };
  /** Everything that the exercise's `judge` requires, in the words that a failure quotes. */
  readonly rules: readonly string[];
  /** With its prefix, such as `bull:mail`. */
  readonly queue: string;
  /** In Unix ms. */
  readonly startTime: number;
  /** When the reader is called, in ms since the start. The logs and keys stop here, and the fix is deployed. */
  readonly calledAt: number;
  readonly duration: number;
  /** The list on which its program takes requests, if any. */
  readonly list?: string;
  /** A worker is killed only when its harness says so, because a job fails if it stalls twice. */
  readonly program: 'producer' | 'scheduler' | 'worker';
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

/** The rule that every incident adds to its own. */
export function describeRestarts({ list }: Incident): string {
  const rule = 'Your code can be killed and restarted at any point, so whatever it does must be safe to repeat.';
  return list
    ? `${rule} Requests arrive on the \`${list}\` list, sometimes in bursts. If your code is killed before it asks for the next request, it gets the last one again.`
    : rule;
}

/** Every trial replays the incident with the same seed, then replaces the broken program with the reader's. */
export function toExercise({ exercise, startTime, calledAt, duration, list, program }: Incident): Exercise {
  const { starter } = exercise;
  const broken = { ...starter, name: `old-${starter.name}` };
  const deploy = (conditions: string, stress = {}): Trial => ({
    conditions,
    seed: 1,
    startTime,
    duration,
    files: [...supervise({ file: starter.name, list, ...stress }), broken],
    faults: [{ kind: 'kill', process: broken.name, at: calledAt + 1 }],
  });
  const trials = [
    deploy('with no restarts'),
    deploy('with crashes and restarts', { hasRestarts: true, hasCrashes: program !== 'worker' }),
    deploy('with restarts and ten times the backlog', { hasRestarts: true, scale: 10 }),
  ];
  return {
    ...exercise,
    starter: { ...starter, startAt: calledAt + 2 },
    trials: program === 'scheduler' ? trials.slice(0, 2) : trials,
  };
}
