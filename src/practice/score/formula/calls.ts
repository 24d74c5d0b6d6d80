/** The functions and casts that a formula can call. */
import { code, list } from '#lib/words.ts';
import { apply, OPERATIONS, type Operator, type Term } from './formula.ts';

export const FUNCTIONS = ['min', 'max', 'floor', 'ceil', 'round', 'trunc', 'abs', 'pow'];

const FLOAT_CAST = /^(?:float|float64|floatval|Float|Number|parseFloat|tonumber|Double\.(?:valueOf|parseDouble))$/;
const INTEGER_CAST = /^(?:u?int(?:64)?|intval|Integer|BigInt|parseInt|Long\.(?:valueOf|parseLong))$/;

/** Thrown while a formula is being read. The message says what to write instead, and backticks mark code. */
export class Refusal extends Error {}

/** Builds the term for a call. `operands` is only called if the function is known. @throws {Refusal} */
export function toCall(callee: string, operands: () => Term[]): Term {
  const name = callee.replace(/^math\.(.+)/i, (_, rest: string) => rest.toLowerCase());
  const operator = operatorOf(name);
  if (!operator) throw new Refusal(explainUnknown(callee));
  const terms = operands();
  const radix = terms[1];
  if (name === 'parseInt' && radix?.kind === 'number' && radix.value === 10) terms.pop();
  if ((name === 'min' || name === 'max') && terms.length > 0) return terms.reduce((a, b) => apply(operator, a, b));
  const arity = OPERATIONS[operator].length;
  if (terms.length !== arity) throw new Refusal(`Write ${code(callee + (arity === 1 ? '(a)' : '(a, b)'))}.`);
  const call = apply(operator, ...terms);
  // Java's and Go's `pow` return a float, so a division by one isn't truncated.
  return name === 'pow' ? { kind: 'operation', operator: 'float', operands: [call], isImplied: true } : call;
}

function operatorOf(name: string): Operator | undefined {
  if (FLOAT_CAST.test(name)) return 'float';
  if (INTEGER_CAST.test(name)) return 'trunc';
  if (name === 'pow') return '**';
  return FUNCTIONS.includes(name) ? (name as Operator) : undefined;
}

function explainUnknown(callee: string): string {
  const call = code(callee.length > 40 ? `${callee.slice(0, 40)}…` : `${callee}()`);
  if (/(?:^|\.)(?:log(?:2|10|1p)?|ln)$/i.test(callee))
    return `${call} is a logarithm, and logarithms aren’t supported. Such a score usually trades one key against another on purpose, so it has no strict order to check.`;
  if (/^(?:float|u?int)(?:8|16|32)$/.test(callee))
    return `${call} keeps too few bits for a packed score, and isn’t supported. Use a 64-bit type.`;
  return `${call} isn’t supported. The only functions are ${list(FUNCTIONS.map(code))}. Replace any other call with a variable, and write \`*\` to multiply.`;
}
