/** Finds the names of the properties and variables that a string in code is the value or default of. */
import type { parser } from '@lezer/javascript';

export type SyntaxNode = ReturnType<typeof parser.parse>['topNode'];

const NAME = String.raw`([\w$-]+)(?:["'\x60][\])]?)?`;
const TYPE = String.raw`[?!]?\s*:[\w\t |<>.[\]]+`;

// Names are read from the text rather than the tree, because a pasted fragment often has syntax errors.
const ASSIGNED_TO = new RegExp(String.raw`(?<=${NAME}\s*(?::|(?:${TYPE})?=|(?:\|\||\?\?)=?)\s*)`, 'y');
const COMPARED_WITH = new RegExp(String.raw`(?<=${NAME}\s*[!=]==?\s*)`, 'y');
/** As in `config.get('REDIS_PASSWORD', 'default')` and `headers.set('Authorization', '…')`. */
const NAMED_BY_ARGUMENT = /(?<=(?:env|config|setting|header)[\w.<>]*\(\s*["'`]([\w.-]+)["'`],\s*)/iy;
/** A call whose result is its argument in another form, or which takes a default. */
const WRAPPER = /(?<=\b(?:Buffer\.from|String|btoa|encode\w*|default)\(\s*|env\w*\(\s*["'`]\w+["'`],\s*)/iy;
const LOGIN_CALL = /(?<=(?:\.auth\(|\.call\(\s*["'`]auth["'`],)(?:[^(){}]{1,200},)?\s*)/iy;
const DEFAULT_KEY = /^(?:dev)?default\b/i;
const SECRET_GROUP = /(?:secrets|credentials|passwords|api_?keys)$/i;

/** Expressions that can take their value from any operand, and those that only wrap one. */
const PASSES_VALUE_ON =
  /^(?:(?:Parenthesized|Binary|Conditional|Array|Postfix|Member)Expression|TaggedTemplateExpression|PrefixCast|ArrowFunction|Interpolation|TemplateString)$/;

/** Bounds the work on a very long chain of operators. */
const MAX_DEPTH = 100;

export interface Owners {
  readonly names: readonly string[];
  /** Whether the string is joined to something else. */
  readonly isPart: boolean;
}

function matchAt(pattern: RegExp, code: string, position: number): RegExpExecArray | null {
  pattern.lastIndex = position;
  return pattern.exec(code);
}

/** @param code the source, with spaces in place of its comments */
export function findOwners(literal: SyntaxNode, code: string): Owners {
  const names: string[] = [];
  let isPart = false;
  let depth = 0;
  for (let node: SyntaxNode | null = literal; node && depth++ < MAX_DEPTH; node = findOuterValue(node, code)) {
    const { parent } = node;
    if (parent?.name === 'LiteralType') break;
    isPart ||= parent?.name === 'BinaryExpression' && parent.getChild('ArithOp') !== null;
    if (matchAt(LOGIN_CALL, code, node.from)) names.push('auth');
    // The colon of `a ? b : c` does not make `b` a name.
    if (parent?.name === 'ConditionalExpression') continue;
    const name = (matchAt(ASSIGNED_TO, code, node.from) ?? matchAt(NAMED_BY_ARGUMENT, code, node.from))?.[1];
    if (name) names.push(name);
  }
  return { names, isPart };
}

/** The name of the variable or property that a string is compared with, if any. */
export const findCompared = (literal: SyntaxNode, code: string): string | undefined =>
  matchAt(COMPARED_WITH, code, literal.from)?.[1];

/** The expression that gets its value from this one. */
function findOuterValue(node: SyntaxNode, code: string): SyntaxNode | null {
  const { parent } = node;
  if (!parent) return null;
  // An object is only reached from one of the properties below.
  const isObject = node.name === 'ObjectExpression';
  if (parent.name === 'ArgList') return isObject || matchAt(WRAPPER, code, node.from) ? parent.parent : null;
  // As in `PASSWORD: str({ default: '…' })` and `secrets = { stripe: '…' }`.
  if (parent.name === 'Property') {
    const key = code.slice(parent.from, node.from);
    const isInGroup = key !== '' && SECRET_GROUP.test(matchAt(ASSIGNED_TO, code, parent.parent!.from)?.[1] ?? '');
    return isInGroup || DEFAULT_KEY.test(key) ? parent.parent : null;
  }
  const isFirst = node.from === parent.from;
  if (parent.name === 'CallExpression') return isFirst ? parent : null;
  if (parent.name === 'ConditionalExpression' && isFirst) return null;
  if (parent.name === 'MemberExpression' && !isFirst) return null;
  if (parent.name === 'BinaryExpression' && (parent.getChild('CompareOp') ?? parent.getChild('in'))) return null;
  return PASSES_VALUE_ON.test(parent.name) ? parent : null;
}
