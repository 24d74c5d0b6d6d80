/** A parsed formula, and its arithmetic, which is JavaScript's. A comparison gives 1 or 0. */

export const OPERATIONS = {
  '+': (a, b) => a + b,
  '-': (a, b) => a - b,
  '*': (a, b) => a * b,
  '/': (a, b) => a / b,
  '%': (a, b) => a % b,
  '**': (a, b) => a ** b,
  '<': (a, b) => Number(a < b),
  '<=': (a, b) => Number(a <= b),
  '>': (a, b) => Number(a > b),
  '>=': (a, b) => Number(a >= b),
  '==': (a, b) => Number(a === b),
  '!=': (a, b) => Number(a !== b),
  '&&': (a, b) => a && b,
  '||': (a, b) => a || b,
  '?:': (a, b, c) => (a ? b : c),
  negate: (a) => -a,
  not: (a) => Number(!a),
  min: (a, b) => Math.min(a, b),
  max: (a, b) => Math.max(a, b),
  floor: (a) => Math.floor(a),
  ceil: (a) => Math.ceil(a),
  round: (a) => Math.round(a),
  trunc: (a) => Math.trunc(a),
  abs: (a) => Math.abs(a),
  // A cast changes no value, but it decides whether a division is between integers.
  float: (a) => a,
} satisfies Record<string, (a: number, b: number, c: number) => number>;

export type Operator = keyof typeof OPERATIONS;

export const ROUNDINGS: readonly Operator[] = ['floor', 'ceil', 'round', 'trunc'];

export type Term =
  /** `text` is the number as it was typed, which may have more digits than `value`. */
  | { readonly kind: 'number'; readonly value: number; readonly text: string }
  /** `start` and `end` are offsets in the formula's text, where it stands for its value times 10 ** `exponent`. */
  | {
      readonly kind: 'variable';
      readonly name: string;
      readonly start: number;
      readonly end: number;
      readonly exponent?: number;
    }
  /**
   * `isInt32` marks a conversion to `int`, which has 32 bits in Java, and `isImplied` the conversion to a float that
   * `pow` makes in most languages. The arithmetic ignores both.
   */
  | {
      readonly kind: 'operation';
      readonly operator: Operator;
      readonly operands: readonly Term[];
      readonly isInt32?: true;
      readonly isImplied?: true;
    };

export type Operation = Extract<Term, { kind: 'operation' }>;

export interface Formula {
  /** The expression alone, without an assignment or a comment. */
  readonly text: string;
  readonly term: Term;
  /** Its variables, in order of first use. */
  readonly names: readonly string[];
}

/** One job's variables. It is a map because a reader may choose any name, even `__proto__`. */
export type Values = ReadonlyMap<string, number>;

export type Evaluator = (values: readonly number[]) => number;

/** Thrown when a formula gives a job a score that is infinite or not a number. The message names the job. */
export class NotFiniteError extends Error {
  constructor(score: number, values: Values, job?: string) {
    const facts = Array.from(values, ([name, value]) => `\`${name}\` ${value}`).join(', ');
    const [name, details] = job === undefined ? ['a job', `with ${facts}`] : [`\`${job}\``, `(${facts})`];
    const subject = facts ? `${name} ${details}` : name;
    super(`The formula gives ${score} for ${subject}. Look for a division by zero or a power that is too large.`);
  }
}

export const apply = (operator: Operator, ...operands: Term[]): Term => ({ kind: 'operation', operator, operands });

export const toInt32 = (term: Term): Term => ({
  kind: 'operation',
  operator: 'trunc',
  operands: [term],
  isInt32: true,
});

export const numberTerm = (text: string): Term => ({ kind: 'number', value: Number(text), text });

/** Copies a term, replacing the outermost parts for which `replace` returns something. */
export function replaceTerms(term: Term, replace: (part: Term) => Term | undefined): Term {
  const replaced = replace(term);
  if (replaced || term.kind !== 'operation') return replaced ?? term;
  return { ...term, operands: term.operands.map((operand) => replaceTerms(operand, replace)) };
}

/** Lists a term and everything inside it, from left to right. */
export function listTerms(term: Term): Term[] {
  return [term, ...(term.kind === 'operation' ? term.operands.flatMap(listTerms) : [])];
}

export const listOperations = (term: Term): Operation[] => listTerms(term).filter((part) => part.kind === 'operation');

/** Lists the variables that a term uses, in order of first use. */
export function namesIn(term: Term): string[] {
  return [...new Set(listTerms(term).flatMap((part) => (part.kind === 'variable' ? part.name : [])))];
}

/** Returns a function that evaluates a term, given values in the order of `names`. Its result may not be finite. */
export function compile(term: Term, names: readonly string[]): Evaluator {
  if (term.kind === 'number') return () => term.value;
  if (term.kind === 'variable') {
    const index = names.indexOf(term.name);
    return (values) => values[index]!;
  }
  const operation = OPERATIONS[term.operator];
  const [a, b, c] = term.operands.map((operand) => compile(operand, names));
  return (values) => operation(a!(values), b ? b(values) : 0, c ? c(values) : 0);
}

/** Returns one job's score. @throws {NotFiniteError} */
export function scoreOf({ term }: Formula, values: Values, job?: string): number {
  const score = compile(term, [...values.keys()])([...values.values()]);
  if (!Number.isFinite(score)) throw new NotFiniteError(score, values, job);
  return score;
}

/** Writes the formula with a job's values in place of its variables, as in `1 × 1000 + 3`. */
export function substitute({ text, term }: Formula, values: Values): string {
  let result = text;
  for (const { name, start, end, exponent } of listTerms(term)
    .filter((part) => part.kind === 'variable')
    .toReversed()) {
    const value = exponent ? Number(`${values.get(name)}e${exponent}`) : values.get(name)!;
    result = result.slice(0, start) + (value < 0 ? `(${value})` : value) + result.slice(end);
  }
  return result
    .replaceAll('Math.', '')
    .replaceAll(/ *(?<!\*)\*(?!\*) */g, ' × ')
    .replaceAll(/(?<=[\d)]) *([+-]) */g, ' $1 ')
    .replaceAll('-', '−');
}
