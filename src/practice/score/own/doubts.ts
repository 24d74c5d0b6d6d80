/** Finds arithmetic that the reader's language does differently from the search, which uses doubles throughout. */
import { code, list } from '#lib/words.ts';
import { compile, listOperations, namesIn, ROUNDINGS, type Operation, type Term } from '../formula/formula.ts';
import type { Line } from '../formula/line.ts';
import { isTime } from '../search/ordering.ts';
import { toFormulaUnit, type Input } from './inputs.ts';

export interface Doubt {
  /** Backticks mark code. */
  readonly text: string;
  /** Set if the doubt applies throughout the question's ranges. It then replaces a pass instead of qualifying it. */
  readonly heading?: string | undefined;
}

interface Context extends Line {
  readonly inputs: readonly Input[];
  /** Whether a term has an integer type in the reader's language. */
  readonly isInteger: (part: Term) => boolean;
  /** A term's finite values for a few jobs, from the start of the ranges to their end. */
  readonly sample: (part: Term) => number[];
}

const MAX_INT = 2 ** 31 - 1;
/** The largest whole number up to which a 32-bit float is exact. */
const MAX_EXACT_FLOAT = 2 ** 24;
/** The default of PHP's `precision` setting. */
const PHP_DIGITS = 14;
/** Offsets into each range. They are not all multiples of 2, 5 or 10, so that a division leaves a remainder. */
const OFFSETS = [0, 1, 1001, 2002, Infinity];

function listDivisions(part: Term, isRounded = false): Term[] {
  if (part.kind !== 'operation') return [];
  const inner = part.operands.flatMap((operand) => listDivisions(operand, ROUNDINGS.includes(part.operator)));
  return part.operator === '/' && !isRounded ? [...inner, part] : inner;
}

function doubtDivision({ term, language, isInteger, sample }: Context): Doubt | undefined {
  if (language !== undefined && !['Java', 'Go', 'Ruby'].includes(language)) return undefined;
  const division = listDivisions(term).find((part) => isInteger(part) && !sample(part).every(Number.isInteger));
  if (!division) return undefined;
  const [first, ...rest] = sample(division).map((quotient) => Math.trunc(quotient));
  const used = list(namesIn(division).map(code));
  const effect = rest.every((quotient) => quotient === first)
    ? `Here it always gives ${first}${used && `, so jobs that differ only in ${used} tie`}`
    : `Then jobs with a similar ${used} can tie`;
  return {
    heading: 'Check the division.',
    text: `Java, Go and Ruby truncate integer division. ${effect}. Write \`floor(a / b)\` to check that, or \`float(a) / b\` if your code keeps the fraction.`,
  };
}

function doubtRounding({ term, language, isInteger, sample }: Context): Doubt | undefined {
  const isLossy = ({ operator, operands: [operand] }: Operation): boolean =>
    operator === 'round' && isInteger(operand!) && sample(operand!).some((value) => Math.abs(value) > MAX_EXACT_FLOAT);
  if (language !== 'Java' || !listOperations(term).some(isLossy)) return undefined;
  return {
    heading: 'Check the rounding.',
    text: 'Java’s `Math.round()` turns a `long` into a 32-bit float, so a time in seconds moves in steps of 128. Divide by `1000.0`, or leave the call out.',
  };
}

function doubtInt({ term, language, inputs, sample }: Context): Doubt | undefined {
  const casts = listOperations(term).filter(({ isInt32 }) => isInt32 && language !== 'PHP');
  const overflowing = casts.filter((cast) => sample(cast).some((value) => Math.abs(value) > MAX_INT));
  if (overflowing.length === 0) return undefined;
  const isClock = (name: string): boolean => inputs.some((input) => input.name === name && isTime(input));
  if (overflowing.every((cast) => namesIn(cast).every(isClock) && Math.abs(sample(cast)[0]!) <= MAX_INT))
    return { text: 'An `int` overflows at 2³¹, which wasn’t checked. A time in seconds gets there in 2038.' };
  return {
    heading: 'Check the type.',
    text: 'An `int` keeps only 32 bits in Java, which is too few for these ranges. Use a `long`.',
  };
}

function doubtPrecision({ term, language, isInteger, sample }: Context): Doubt | undefined {
  const hasQuotient = listDivisions(term).length > 0 && !(term.kind === 'operation' && term.operator === 'trunc');
  if (language !== 'PHP' || (isInteger(term) && !hasQuotient)) return undefined;
  const isRounded = sample(term).some((score) => Number(score.toPrecision(PHP_DIGITS)) !== score);
  return {
    heading: isRounded ? 'Check the precision.' : undefined,
    text: `Predis sends only ${PHP_DIGITS} digits of a float, so longer scores can tie. Keep the score an integer, with \`10 ** 13\` instead of \`1e13\`, or send \`sprintf('%.17g', $score)\`. phpredis sends every digit.`,
  };
}

/** Returns the most serious doubt about a line whose constants have been filled in. */
export function findDoubt(line: Line, inputs: readonly Input[]): Doubt | undefined {
  function isInteger(part: Term): boolean {
    // In Go, a constant such as `1e6` takes the type of the other operand.
    if (part.kind === 'number')
      return line.language === 'Go' ? Number.isInteger(part.value) : /^[\d_]+$|^0x/.test(part.text);
    if (part.kind === 'variable')
      return (
        !part.name.endsWith('.to_f') && inputs.find(({ name }) => name === part.name)?.kind !== 'fractional-seconds'
      );
    // PHP's `floor()` and `round()` return floats, even for an integer.
    if (line.language === 'PHP' && ['floor', 'ceil', 'round'].includes(part.operator)) return false;
    // Its `pow()` keeps an integer, like `**`.
    const isFloat = part.operator === 'float' && !(line.language === 'PHP' && part.isImplied);
    return part.operator === 'trunc' || (!isFloat && part.operands.every(isInteger));
  }

  const names = inputs.map(({ name }) => name);
  const jobs = OFFSETS.map((offset) =>
    inputs.map((input) => Math.min(toFormulaUnit(input, input.min) + offset, toFormulaUnit(input, input.max))),
  );
  // A time's range ends on a round number, so this job has the longest score with a last digit that matters.
  jobs.push(inputs.map((input) => toFormulaUnit(input, input.kind === 'whole' ? input.max : input.min + 1)));
  const sample = (part: Term): number[] => jobs.map(compile(part, names)).filter(Number.isFinite);
  const doubts = [doubtInt, doubtRounding, doubtDivision, doubtPrecision].map((find) =>
    find({ ...line, inputs, isInteger, sample }),
  );
  return doubts.find((doubt) => doubt?.heading) ?? doubts.find(Boolean);
}
