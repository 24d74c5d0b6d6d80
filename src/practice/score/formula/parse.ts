/** Reads a formula as people type it. The text is only ever parsed, and only arithmetic is accepted. */
import { code, list } from '#lib/words.ts';
import { parseExpressionAt, type AnyNode, type CallExpression } from 'acorn';
import { FUNCTIONS, Refusal, toCall } from './calls.ts';
import { apply, namesIn, numberTerm, OPERATIONS, toInt32, type Formula, type Operator, type Term } from './formula.ts';
import { findCallProblem, NAME, unitOfClock } from './names.ts';

export const MAX_FORMULA_LENGTH = 500;

export interface Problem {
  /** Says what to write instead. Backticks mark code. */
  readonly problem: string;
  /** Whether more typing could complete the text, in which case it is not an error. */
  readonly isUnfinished?: boolean;
}

const CALLABLE = ['Date.now', ...FUNCTIONS.flatMap((name) => [name, `Math.${name}`])];
/** Matches a cast, a number or a name. Without numbers, the `e9` of `1e9` would be taken for a name. */
const TOKEN = new RegExp(
  String.raw`(?<![\w)])\((?:(double|float)|(long|int))\)(?= ?[\w$(-])|\d[\w.]*|(?<=\)\.)\w+|(${NAME})`,
  'gu',
);
const CONSTANTS: Readonly<Record<string, string>> = {
  'Number.MAX_SAFE_INTEGER': '9007199254740991',
  'Integer.MAX_VALUE': '2147483647',
  'Long.MAX_VALUE': '9223372036854775807',
  'math.MaxInt64': '9223372036854775807',
  'sys.maxsize': '9223372036854775807',
  PHP_INT_MAX: '9223372036854775807',
  'time.Nanosecond': '1',
  'time.Microsecond': '1000',
  'time.Millisecond': '1000000',
  'time.Second': '1000000000',
  'time.Minute': '60000000000',
  'time.Hour': '3600000000000',
};
/** Ruby's methods, which can follow a bracket. */
const METHODS: Readonly<Record<string, Operator>> = { to_i: 'trunc', to_f: 'float', floor: 'floor', round: 'round' };
const THOUSANDS = /(?<![\w.])\d{1,3}[, ]\d{3}(?!\d)/;

const UNFINISHED: Problem = { problem: 'Keep typing. The formula isn’t finished yet.', isUnfinished: true };
const NO_SEPARATORS = 'Leave commas and spaces out of numbers. Write `1000000`, `1_000_000` or `1e6`.';
const ONLY_ARITHMETIC = 'Use numbers, variables and arithmetic, such as `+`, `-`, `*`, `/` and `%`.';
const noBits = (operator: string): string =>
  `The bit operator ${code(operator)} isn’t supported, because its width depends on the language.`;

type Mistakes = readonly (readonly [RegExp, string])[];

const MISTAKES: Mistakes = [
  [/\^/, 'Write a power as `2 ** 32`. In most languages, `^` means XOR.'],
  [/[⁰¹²³⁴-⁹]/, 'Write a power as `2 ** 32`.'],
  [/<</, `${noBits('<<')} Instead of \`a << 32 | b\`, write \`a * 2 ** 32 + b\`.`],
  [/>>/, `${noBits('>>')} Instead of \`a >> 12\`, write \`floor(a / 2 ** 12)\`.`],
  [/(?<!&)&[^&]/, `${noBits('&')} Instead of \`a & 0xfff\`, write \`a % 0x1000\`.`],
  [/(?<!\|)\|[^|]/, `${noBits('|')} Add the two parts with \`+\`, or round down with \`floor()\`.`],
  [/~/, `${noBits('~')} Reverse an order with \`-\`, or round down with \`floor()\`.`],
  [/\/\*|-->|<!--/, 'Leave out comments.'],
  [
    /(?<![<>=!])=[^=]/,
    'Write one expression, without an assignment or a keyword argument. To compare two values, write `==`.',
  ],
];
/** Syntax that is accepted in a pasted line, but not in a level. */
const LEVEL_MISTAKES: Mistakes = [
  [/\/\//, 'Leave out comments. To divide and round down, write `floor(a / b)`.'],
  [/(?<![\w.])\d[\d_]*[nL]\b/, 'A score is a double, so leave the `n` or `L` off the end of the number.'],
];

function findMistake(text: string, mistakes: Mistakes): Problem | undefined {
  const problem = mistakes.find(([pattern]) => pattern.test(text))?.[1];
  return problem === undefined ? undefined : { problem };
}

export function findLengthProblem({ length }: string): Problem | undefined {
  if (length <= MAX_FORMULA_LENGTH) return undefined;
  return { problem: `A formula can have at most ${MAX_FORMULA_LENGTH} characters, and this one has ${length}.` };
}

/** Parses a formula, or says what is wrong with it. @param allowed the variables that it may use; defaults to any */
export function parseFormula(typed: string, allowed?: readonly string[]): Formula | Problem {
  return findLengthProblem(typed) ?? findMistake(typed, LEVEL_MISTAKES) ?? parseExpression(normalise(typed), allowed);
}

/** Parses text that `normalise` has tidied. A `//` in it is a floor division. */
export function parseExpression(text: string, allowed?: readonly string[]): Formula | Problem {
  const named = text.replaceAll(TOKEN, (token, _float, _integer, name) => (name ? '$'.repeat(token.length) : token));
  const mistake = findMistake(named, MISTAKES);
  if (mistake) return mistake;
  const stray = /[^\p{ID_Continue}$ +\-*/%().,?:<>=!&|]/u.exec(named)?.[0];
  if (stray) return { problem: `${stray === '`' ? 'A backtick' : code(stray)} isn’t supported. ${ONLY_ARITHMETIC}` };
  try {
    const node = parseExpressionAt(mask(text), 0, { ecmaVersion: 2022, sourceType: 'module', preserveParens: true });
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

/**
 * Rewrites the text as JavaScript of the same length, so that offsets still apply. Each name becomes `$$$`, which lets
 * a variable be called `class` or `$job->id`. A cast to a float becomes `+`, and a cast to an integer `~`.
 */
function mask(text: string): string {
  return text.replaceAll('//', '/ ').replaceAll(TOKEN, (token, float, integer, name) => {
    if (name) return '$'.repeat(token.length);
    return float || integer ? (float ? ' +' : ' ~').padEnd(token.length) : token;
  });
}

/** Undoes what a chat or a word processor does to code: invisible marks and curly quotes. */
export const tidyCharacters = (typed: string): string =>
  typed
    .replaceAll('\u200b', ' ')
    .replaceAll(/\p{Cf}/gu, '')
    .replaceAll(/[“”„]/g, '"')
    .replaceAll(/[‘’]/g, "'");

export function normalise(typed: string): string {
  return tidyCharacters(typed)
    .replaceAll(/\s+/g, ' ')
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

function toTerm(node: AnyNode, text: string): Term {
  const convert = (child: AnyNode): Term => toTerm(child, text);
  const { start, end } = node;
  switch (node.type) {
    case 'Identifier':
      return toVariable(text.slice(start, end), start, end);
    case 'Literal':
      if (typeof node.value === 'number') return { kind: 'number', value: node.value, text: text.slice(start, end) };
      break;
    case 'ParenthesizedExpression':
      return convert(node.expression);
    case 'UnaryExpression':
      // `mask` puts the `~` just inside the cast's bracket.
      if (node.operator === '~')
        return text.startsWith('int)', start)
          ? toInt32(convert(node.argument))
          : apply('trunc', convert(node.argument));
      if (node.operator === '+')
        return text[start] === '+' ? convert(node.argument) : apply('float', convert(node.argument));
      return apply(node.operator === '-' ? 'negate' : 'not', convert(node.argument));
    case 'BinaryExpression':
    case 'LogicalExpression': {
      // Every variable has a value, so a default is never used.
      const isDefaultTime = node.operator === '||' && unitOfClock(text.slice(node.right.start, node.right.end));
      if (node.operator === '??' || isDefaultTime) return convert(node.left);
      if (text.slice(node.left.end, node.right.start).includes('//'))
        return apply('floor', apply('/', convert(node.left), convert(node.right)));
      // `===` and `==` are the same for numbers.
      const operator = node.operator.slice(0, 2);
      if (operator in OPERATIONS) return apply(operator as Operator, convert(node.left), convert(node.right));
      break;
    }
    case 'ConditionalExpression':
      return apply('?:', ...[node.test, node.consequent, node.alternate].map(convert));
    case 'CallExpression':
      return toCall(calleeOf(node, text), () => node.arguments.map(convert));
    case 'MemberExpression': {
      const method = text.slice(node.property.start, end);
      if (Object.hasOwn(METHODS, method)) return apply(METHODS[method]!, convert(node.object));
      throw new Refusal(`${code(`.${method}`)} isn’t supported here. ${ONLY_ARITHMETIC}`);
    }
    case 'SequenceExpression':
      throw new Refusal(
        THOUSANDS.test(text)
          ? NO_SEPARATORS
          : 'A score is one number, so combine the parts with `+`. Write a decimal as `0.5`.',
      );
  }
  throw new Refusal(ONLY_ARITHMETIC);
}

function toVariable(name: string, start: number, end: number): Term {
  if (Object.hasOwn(CONSTANTS, name)) return numberTerm(CONSTANTS[name]!);
  const problem = findCallProblem(name);
  if (problem) throw new Refusal(problem);
  return { kind: 'variable', name: name === 'Date.now()' ? 'now' : name, start, end };
}

function calleeOf({ callee, arguments: args, start, end }: CallExpression, text: string): string {
  if (callee.type === 'Literal' || callee.type === 'ParenthesizedExpression')
    throw new Refusal('To multiply, write `*`.');
  // In `min(a, 1,500)`, the last comma is more likely a separator than the start of an argument.
  if (args.length > 2 && THOUSANDS.test(text.slice(start, end))) throw new Refusal(NO_SEPARATORS);
  return text.slice(callee.start, callee.end);
}
