/** Reads a formula as people type it. The text is only ever parsed, and only arithmetic is accepted. */
import { code, list } from '#lib/words.ts';
import { parseExpressionAt, type AnyNode, type CallExpression } from 'acorn';
import { namesIn, OPERATIONS, type Formula, type Operator, type Term } from './formula.ts';

export const MAX_FORMULA_LENGTH = 500;

export interface Problem {
  /** Says what to write instead. Backticks mark code. */
  readonly problem: string;
  /** Whether more typing could complete the text, in which case it is not an error. */
  readonly isUnfinished?: boolean;
}

const FUNCTIONS = ['min', 'max', 'floor', 'ceil', 'round', 'abs', 'pow'];
const CALLABLE = ['Date.now', ...FUNCTIONS.flatMap((name) => [name, `Math.${name}`])];
/** Matches numbers too, so that the `e9` of `1e9` is not taken for a name. */
const WORD = /\d[\w.]*|([\p{ID_Start}_$][\p{ID_Continue}$.]*)/gu;
const THOUSANDS = /(?<![\w.])\d{1,3}[, ]\d{3}(?!\d)/;

const UNFINISHED: Problem = { problem: 'Keep typing. The formula isn’t finished yet.', isUnfinished: true };
const NO_SEPARATORS = 'Leave commas and spaces out of numbers. Write `1000000`, `1_000_000` or `1e6`.';
const ONLY_ARITHMETIC = 'Use numbers, variables and arithmetic, such as `+`, `-`, `*`, `/` and `%`.';
const MISTAKES: readonly (readonly [RegExp, string])[] = [
  [/\^/, 'Write a power as `2 ** 32`. In JavaScript, `^` means XOR.'],
  [/[⁰¹²³⁴-⁹]/, 'Write a power as `2 ** 32`.'],
  [
    /<</,
    'Bit operators aren’t supported, because JavaScript’s only keep 32 bits. Instead of `a << 32 | b`, write `a * 2 ** 32 + b`.',
  ],
  [
    />>/,
    'Bit operators aren’t supported, because JavaScript’s only keep 32 bits. Instead of `a >> 12`, write `floor(a / 2 ** 12)`.',
  ],
  [
    /(?<!&)&[^&]/,
    'Bit operators aren’t supported, because JavaScript’s only keep 32 bits. Instead of `a & 0xfff`, write `a % 0x1000`.',
  ],
  [
    /(?<!\|)\|[^|]/,
    'Bit operators aren’t supported, because JavaScript’s only keep 32 bits. Add the two parts with `+`, or round down with `floor()`.',
  ],
  [
    /~/,
    'Bit operators aren’t supported, because JavaScript’s only keep 32 bits. Reverse an order with `-`, or round down with `floor()`.',
  ],
  [/\/[/*]/, 'Leave out comments. To divide and round down, write `floor(a / b)`.'],
  [/(?<![\w.])\d[\d_]*[nL]\b/, 'A score is a double, so leave the `n` or `L` off the end of the number.'],
  [/[^\p{ID_Continue}$ +\-*/%().,?:<>=!&|]|-->|<!--/u, ONLY_ARITHMETIC],
  [/(?<![<>=!])=[^=]/, 'To compare two values, write `==`.'],
];

class Refusal extends Error {}

/** Parses a formula, or says what is wrong with it. @param allowed the variables that it may use; defaults to any */
export function parseFormula(typed: string, allowed?: readonly string[]): Formula | Problem {
  if (typed.length > MAX_FORMULA_LENGTH)
    return {
      problem: `A formula can have at most ${MAX_FORMULA_LENGTH} characters, and this one has ${typed.length}.`,
    };
  const text = normalise(typed);
  const mistake = MISTAKES.find(([pattern]) => pattern.test(text));
  if (mistake) return { problem: mistake[1] };
  try {
    // Masking the names lets a variable be called `class` or `job.priority`.
    const masked = text.replaceAll(WORD, (word, name) => (name ? '$'.repeat(word.length) : word));
    const node = parseExpressionAt(masked, 0, { ecmaVersion: 2022, sourceType: 'module', preserveParens: true });
    if (node.end < text.length) return explainSyntax(text, node.end);
    const term = toTerm(node, text);
    const names = namesIn(term);
    return checkNames(text, names, allowed) ?? { text, term, names };
  } catch (error) {
    if (error instanceof Refusal) return { problem: error.message };
    if (error instanceof SyntaxError && 'pos' in error) return explainSyntax(text, Number(error.pos));
    throw error;
  }
}

function normalise(typed: string): string {
  return typed
    .replaceAll(/[\s\u200b]+/g, ' ')
    .replace(/^ ?(?:(?:const|let|var|local) )?score ?=(?!=)/i, '')
    .replace(/[; ]+$/, '')
    .replaceAll(/[×·]/g, '*')
    .replaceAll(/[−–]/g, '-')
    .replaceAll('÷', '/')
    .trim();
}

function explainSyntax(text: string, position: number): Problem {
  const rest = text.slice(position).trim();
  if (rest === '' || /(?:\de[+-]?|\b0x|\d_|[.!=])$/i.test(text)) return UNFINISHED;
  if (THOUSANDS.test(text)) return { problem: NO_SEPARATORS };
  if (rest.startsWith('**') && text.includes('-'))
    return { problem: 'Put a negated power in brackets, as in `-(2 ** 32)`.' };
  if (/^0\d/.test(rest)) return { problem: 'Leave out the zeros at the start of a number.' };
  const near = code(rest.slice(0, 12).trim());
  if (/^[\p{L}\d]/u.test(rest)) return { problem: `An operator such as \`+\` or \`*\` is missing before ${near}.` };
  return { problem: `A number, a variable or a bracket is missing before ${near}.` };
}

function checkNames(text: string, names: readonly string[], allowed?: readonly string[]): Problem | undefined {
  const unknown = names.find((name) =>
    allowed ? !allowed.includes(name) : /^(?:Math|Date|Number)\.|\.$|^(?:Infinity|NaN)$/.test(name),
  );
  if (unknown === undefined) return undefined;
  const advice = allowed ? `You can use ${list(allowed.map(code))}.` : 'Write a number or a variable.';
  const isPrefix =
    unknown.endsWith('.') || [...(allowed ?? []), ...CALLABLE, 'score'].some((name) => name.startsWith(unknown));
  if (isPrefix && text.endsWith(unknown)) return { problem: `Keep typing. ${advice}`, isUnfinished: true };
  return { problem: `There is no ${code(unknown.slice(0, 30))} here. ${advice}` };
}

const apply = (operator: Operator, ...operands: Term[]): Term => ({ kind: 'operation', operator, operands });

function toTerm(node: AnyNode, text: string): Term {
  const convert = (child: AnyNode): Term => toTerm(child, text);
  const { start, end } = node;
  switch (node.type) {
    case 'Identifier':
      return { kind: 'variable', name: text.slice(start, end), start, end };
    case 'Literal':
      if (typeof node.value === 'number') return { kind: 'number', value: node.value, text: text.slice(start, end) };
      break;
    case 'ParenthesizedExpression':
      return convert(node.expression);
    case 'UnaryExpression':
      if (node.operator === '+') return convert(node.argument);
      return apply(node.operator === '-' ? 'negate' : 'not', convert(node.argument));
    case 'BinaryExpression':
    case 'LogicalExpression': {
      // `===` and `==` are the same for numbers.
      const operator = node.operator.slice(0, 2);
      if (operator in OPERATIONS) return apply(operator as Operator, convert(node.left), convert(node.right));
      break;
    }
    case 'ConditionalExpression':
      return apply('?:', ...[node.test, node.consequent, node.alternate].map(convert));
    case 'CallExpression':
      return toCall(node, text);
    case 'SequenceExpression':
      throw new Refusal(
        THOUSANDS.test(text)
          ? NO_SEPARATORS
          : 'A score is one number, so combine the parts with `+`. Write a decimal as `0.5`.',
      );
  }
  throw new Refusal(ONLY_ARITHMETIC);
}

function toCall({ callee, arguments: args, start, end }: CallExpression, text: string): Term {
  const name = text.slice(callee.start, callee.end).replace(/^math\./i, '');
  if (name === 'Date.now' && args.length === 0) return { kind: 'variable', name: 'now', start, end };
  if (!FUNCTIONS.includes(name))
    throw new Refusal(`The only functions are ${list(FUNCTIONS.map(code))}. To multiply, write \`*\`.`);
  const operator = (name === 'pow' ? '**' : name) as Operator;
  const arity = OPERATIONS[operator].length;
  // In `min(a, 1,500)`, the last comma is more likely a separator than the start of an argument.
  if (args.length > arity && THOUSANDS.test(text.slice(start, end))) throw new Refusal(NO_SEPARATORS);
  const operands = args.map((argument) => toTerm(argument, text));
  if ((name === 'min' || name === 'max') && args.length > 0) return operands.reduce((a, b) => apply(operator, a, b));
  if (args.length !== arity) throw new Refusal(`Write ${code(name + (arity === 1 ? '(a)' : '(a, b)'))}.`);
  return apply(operator, ...operands);
}
