import { compile, NotFiniteError, type Evaluator, type Formula, type Values } from '../formula/formula.ts';
import { landmarksOf, type Landmarks } from './landmarks.ts';
import { gapOf, isRising, variableOf, type Ordering, type Variable } from './ordering.ts';

/** A job's values, in the order of `PairSpace.axes`. */
export type Job = readonly number[];

/** Two jobs that agree on every axis before `key`, and of which `first` should run first. */
export interface Candidate {
  readonly first: Job;
  readonly second: Job;
  readonly key: number;
}

export interface Axis extends Variable {
  readonly gap: number;
  readonly rises: boolean;
  /** −1 for a descending key, and otherwise 1. */
  readonly direction: number;
  readonly landmarks: (job: Job) => Landmarks;
}

/** Copies a candidate, with new values on one axis. */
export function withValues({ first, second, key }: Candidate, index: number, a: number, b: number): Candidate {
  return { first: first.with(index, a), second: second.with(index, b), key };
}

/** Knows which pairs of jobs can wait together, and how a formula orders them. */
export class PairSpace {
  /** The keys, most significant first, and then the other variables. */
  readonly axes: readonly Axis[];
  /** How many comparisons have been made. A pair can be compared more than once. */
  tried = 0;
  readonly #evaluate: Evaluator;
  readonly #sign: number;
  readonly #isEquivalent: Ordering['isEquivalent'];

  constructor({ term }: Formula, ordering: Ordering) {
    const { variables, keys, isHighestFirst } = ordering;
    const names = [...new Set([...keys, ...variables].map(({ name }) => name))];
    this.axes = names.map((name, index) => {
      const variable = variableOf(ordering, name);
      const { kind, min, max } = variable;
      const direction = keys[index]?.isDescending ? -1 : 1;
      const landmarks = landmarksOf(term, variable, names);
      return { name, kind, min, max, gap: gapOf(variable), rises: isRising(variable), direction, landmarks };
    });
    this.#evaluate = compile(term, names);
    this.#sign = isHighestFirst ? -1 : 1;
    this.#isEquivalent = ordering.isEquivalent;
  }

  toValues(job: Job): Values {
    return new Map(this.axes.map(({ name }, index) => [name, job[index]!]));
  }

  /** Returns a job's score, negated if the highest goes first. @throws {NotFiniteError} */
  score(job: Job): number {
    const score = this.#evaluate(job);
    if (!Number.isFinite(score)) throw new NotFiniteError(score, this.toValues(job));
    return this.#sign * score;
  }

  /** Measures how wrong a pair is: positive if it is inverted, 0 for a tie, and −Infinity if it is impossible. */
  error(candidate: Candidate): number {
    if (!this.#isPossible(candidate)) return -Infinity;
    this.tried++;
    return this.score(candidate.first) - this.score(candidate.second);
  }

  #isPossible({ first, second, key }: Candidate): boolean {
    let age = 0;
    for (let index = 0; index < first.length; index++) {
      const { kind, min, max, gap, rises, direction } = this.axes[index]!;
      const a = first[index]!;
      const b = second[index]!;
      if (Math.min(a, b) < min || Math.max(a, b) > max || Math.abs(b - a) > gap) return false;
      if (a === b ? kind === 'counter' : index < key) return false;
      if (index === key && (b - a) * direction <= 0) return false;
      // Counters and enqueue times have to agree about which job is older.
      if (rises && age * (b - a) < 0) return false;
      if (rises) age ||= b - a;
    }
    return !this.#isEquivalent?.(this.axes[key]!.name, this.toValues(first), this.toValues(second));
  }
}
