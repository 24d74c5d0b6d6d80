/** Recognises flags: variables that a formula only uses as conditions, so that they are either 0 or 1. */
import {
  compile,
  listOperations,
  namesIn,
  type Formula,
  type Operator,
  type Term,
  type Values,
} from '../formula/formula.ts';
import { QUESTION, wordsOf } from './inputs.ts';

/** The parser reads these words as names. */
const TRUE = /^true$/i;
const FALSE = /^(?:false|null|nil|none|undefined)$/i;
const FLAG_NAMES = [QUESTION, /\b(?:vip|premium|urgent)$/];
const UNARY_PLUS = /(?:^|[-+*/(,?:] ?)\+$/;

/** A conversion such as `Number(x)` also reads a number from a string, so there the name has to suggest a flag. */
type Use = 'condition' | 'conversion' | 'number';

export interface Flags {
  readonly names: readonly string[];
  /** The value of each word that a flag is compared with, as in `isVip === true`. */
  readonly literals: ReadonlyMap<string, string>;
}

export const NO_FLAGS: Flags = { names: [], literals: new Map() };

const isLiteralName = (name: string): boolean => TRUE.test(name) || FALSE.test(name);
const isLiteral = (term: Term): boolean => term.kind === 'variable' && isLiteralName(term.name);

/** Says how an operation uses each operand, given how its own result is used. */
function listUses(term: Term, use: Use): readonly Use[] {
  if (term.kind !== 'operation') return [];
  const passedOn = use === 'condition' ? use : 'conversion';
  switch (term.operator) {
    case 'not':
      return ['condition'];
    case '?:':
      return ['condition', use, use];
    case '&&':
      return ['condition', passedOn];
    // Unlike `a && b`, `a || b` can have any value of `a`.
    case '||':
    case 'float':
    case 'trunc':
      return [passedOn, passedOn];
    case '==':
    case '!=':
      return term.operands.some(isLiteral) ? ['condition', 'condition'] : [];
    default:
      return [];
  }
}

export function findFlags({ text, term, names }: Formula): Flags {
  const numbers = new Set<string>();
  function visit(part: Term, use: Use): void {
    if (part.kind === 'operation') {
      const uses = listUses(part, use);
      part.operands.forEach((operand, index) => visit(operand, uses[index] ?? 'number'));
    } else if (part.kind === 'variable' && use !== 'condition') {
      const isConverted = use === 'conversion' || UNARY_PLUS.test(text.slice(0, part.start));
      if (!isConverted || !FLAG_NAMES.some((words) => words.test(wordsOf(part.name)))) numbers.add(part.name);
    }
  }
  visit(term, 'number');
  const flags = names.filter((name) => !numbers.has(name) && !isLiteralName(name));
  const literals = listOperations(term)
    .filter((part) => part.operands.some(isLiteral) && namesIn(part).some((name) => flags.includes(name)))
    .flatMap(({ operands }) => operands.filter(isLiteral).flatMap(namesIn));
  return { names: flags, literals: new Map(literals.map((name) => [name, TRUE.test(name) ? '1' : '0'])) };
}

const TESTS = new Set<Operator>(['not', '<', '<=', '>', '>=', '==', '!=']);

/** Lists the variables whose values can reach a term's result, instead of only deciding a test. */
function listValues(term: Term): string[] {
  if (term.kind !== 'operation') return namesIn(term);
  if (TESTS.has(term.operator)) return [];
  return term.operands.slice(term.operator === '?:' || term.operator === '&&' ? 1 : 0).flatMap(listValues);
}

/** Lists the flags, and any other variable that is only tested, as in `plan === PRO`. None of them has to be a number. */
export function listConditions(formula: Formula): string[] {
  const [flags, values] = [findFlags(formula).names, listValues(formula.term)];
  return formula.names.filter((name) => flags.includes(name) || !(values.includes(name) || isLiteralName(name)));
}

const isConditional = (term: Term): boolean => term.kind === 'operation' && ['?:', '&&', '||'].includes(term.operator);

/** Lists the flags that share a conditional with another, as in `a && b` or `a ? 0 : b ? 1 : 2`. */
export function listJointFlags(term: Term, flags: readonly string[]): string[] {
  const groups = listOperations(term)
    .filter(isConditional)
    .map((part) => namesIn(part).filter((name) => flags.includes(name)));
  return [...new Set(groups.filter((group) => group.length > 1).flat())];
}

/** Returns a function that gives two jobs the same text if the conditions can't tell their flags apart. */
export function compileOutcome(term: Term, flags: readonly string[]): (job: Values) => string {
  const isDecided = (part: Term): boolean => namesIn(part).every((name) => flags.includes(name));
  function describe(part: Term, values: readonly number[]): string {
    if (part.kind !== 'operation') return isDecided(part) ? String(compile(part, flags)(values)) : '';
    const [test, ...branches] = part.operands as [Term, ...Term[]];
    if (isConditional(part) && isDecided(part)) return String(compile(part, flags)(values));
    if (part.operator !== '?:' || !isDecided(test))
      return `(${part.operands.map((operand) => describe(operand, values)).join()})`;
    const branch = compile(test, flags)(values) ? 0 : 1;
    return `${branch}:${describe(branches[branch]!, values)}`;
  }
  // The search asks about the same few combinations many times.
  const outcomes = new Map<string, string>();
  return (job) => {
    const values = flags.map((name) => job.get(name)!);
    const key = values.join();
    if (!outcomes.has(key)) outcomes.set(key, describe(term, values));
    return outcomes.get(key)!;
  };
}
