/** Finds the names of the properties and variables that an expression in code is the value or default of, or is compared with. */
import type { parser } from '@lezer/javascript';

export type SyntaxNode = ReturnType<typeof parser.parse>['topNode'];

const NAME = String.raw`([\w$-]+)(?:["'\x60][\])]?)?`;
const TYPE = String.raw`[?!]?\s*:[\w\t |<>.[\]]+`;

// Names are read from the text rather than the tree, because a pasted fragment often has syntax errors.
const ASSIGNED_TO = new RegExp(String.raw`(?<=${NAME}\s*(?::|(?:${TYPE})?=|(?:\|\||\?\?)=?)\s*)`, 'y');
const LAST_NAME = new RegExp(String.raw`(?<=${NAME}(?:\(\))?!?)`, 'y');
/** As in `config.get('REDIS_PASSWORD', 'default')` and `headers.set('Authorization', '…')`. */
const NAMED_BY_ARGUMENT =
  /(?<=(?:(?:env|config|setting|header)[\w.<>]*\(|\bget(?:Or\w+|String)?(?:<\w+>)?\((?:[\w.]+,)?)\s*["'`]([\w.:-]+)["'`],\s*)/iy;
/** An argument after the name of a setting is its default, whatever the function is called. */
const AFTER_SETTING = /(?<=(?:["'`][A-Z][A-Z\d_]*["'`]|\benv\.\w+),\s*)/y;
/** A call whose result is its argument in another form, or which takes a default. */
const WRAPPER = /(?<=\b(?:Buffer\.from|String|btoa|encode\w*|default)\(\s*|env\w*\(\s*["'`]\w+["'`],\s*)/iy;
const LOGIN_CALL = /(?<=(?:\.auth\(|\.call\(\s*["'`]auth["'`],)(?:[^(){}]{1,200},)?\s*)/iy;
/** A function whose second argument is a signing key. */
export const SIGNER = String.raw`\b(?:createHmac|(?:jwt|jsonwebtoken)\??\.(?:sign|verify))(?:<[^()]{1,100}>)?\s*`;
const AFTER_SIGNER = new RegExp(`(?<=${SIGNER})`, 'iy');
/** `sign` and `verify` are common names, so on their own they only count if they are imported from jsonwebtoken. */
const AFTER_BARE_SIGNER = /(?<=(?<![\w$.])(?:sign|verify)\s*)/y;
const IMPORTS_SIGNER = /\b(?:sign|verify)\b[\w\s,]{0,200}\}\s*(?:from|=\s*require\()\s*["']jsonwebtoken["']/;
/** The parts of a URL around an expression that supplies its password. */
const BEFORE_PASSWORD = /(?<=:\/\/[^\n/@]{0,200}:(?:["'`]\s*\+\s*)?)/y;
const AFTER_PASSWORD = /(?:\s*\+\s*["'`])?@/y;
const DEFAULT_KEY = /^(?:dev)?default\b/i;
const SECRET_GROUP = /(?:secrets|credentials|passwords|api_?keys)$/i;

/** Expressions that can take their value from any operand, and those that only wrap one. */
const PASSES_VALUE_ON =
  /^(?:(?:Parenthesized|Binary|Conditional|Array|Postfix|Await|Member)Expression|TaggedTemplateExpression|PrefixCast|ArrowFunction|Interpolation|TemplateString)$/;

/** The owner of a value that follows `module.exports =` or `export default`. */
export const WHOLE_MODULE = 'exports';

/** Bounds the work on a very long chain of operators. */
const MAX_DEPTH = 100;

export interface Owners {
  readonly names: readonly string[];
  /** The name of the variable or property that the string is compared with. */
  readonly compared: string | undefined;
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
    names.push(...findDirectOwners(node, code));
  }
  return { names, compared: findCompared(literal, code), isPart };
}

/** Like the `names` of `findOwners`, for many expressions of one file. The operands of a long chain share the work. */
export function createOwnerFinder(code: string): (node: SyntaxNode) => readonly string[] {
  const known = new Map<string, readonly string[]>();
  function find(node: SyntaxNode | null, depth: number): readonly string[] {
    if (!node || depth === MAX_DEPTH) return [];
    const key = `${node.name} ${node.from} ${node.to}`;
    if (!known.has(key))
      known.set(key, [...new Set([...findDirectOwners(node, code), ...find(findOuterValue(node, code), depth + 1)])]);
    return known.get(key)!;
  }
  return (node) => (isTested(node) ? [] : find(node, 0));
}

function isSigningKey({ parent, from }: SyntaxNode, code: string): boolean {
  if (parent?.name !== 'ArgList') return false;
  const isSigner =
    matchAt(AFTER_SIGNER, code, parent.from) ??
    (matchAt(AFTER_BARE_SIGNER, code, parent.from) && IMPORTS_SIGNER.exec(code));
  return isSigner !== null && parent.getChildren('Expression')[1]?.from === from;
}

function findDirectOwners(node: SyntaxNode, code: string): string[] {
  const { parent, from, to } = node;
  const isInUrl = matchAt(AFTER_PASSWORD, code, to) && matchAt(BEFORE_PASSWORD, code, from);
  const names = isInUrl || matchAt(LOGIN_CALL, code, from) || isSigningKey(node, code) ? ['password'] : [];
  if (parent?.name === 'ExportDeclaration') return [WHOLE_MODULE];
  // The colon of `a ? b : c` does not make `b` a name.
  if (parent?.name === 'ConditionalExpression') return names;
  const name = (matchAt(ASSIGNED_TO, code, from) ?? matchAt(NAMED_BY_ARGUMENT, code, from))?.[1];
  return name ? [...names, name] : names;
}

/** Whether this is a condition or an operand of a comparison, whose value goes no further. */
const isTested = ({ parent, from }: SyntaxNode): boolean =>
  parent?.name === 'ConditionalExpression'
    ? from === parent.from
    : parent?.name === 'BinaryExpression' && (parent.getChild('CompareOp') ?? parent.getChild('in')) !== null;

function findCompared({ parent, from }: SyntaxNode, code: string): string | undefined {
  if (parent?.name !== 'BinaryExpression' || !parent.getChild('CompareOp')) return undefined;
  const other = (from === parent.from ? parent.lastChild : parent.firstChild)!;
  // `typeof password` is not a password.
  return /^(?:UnaryExpression|String)$/.test(other.name) ? undefined : matchAt(LAST_NAME, code, other.to)?.[1];
}

/** The expression that gets its value from this one. */
function findOuterValue(node: SyntaxNode, code: string): SyntaxNode | null {
  const { parent } = node;
  if (!parent) return null;
  // An object is only reached from one of the properties below.
  const isObject = node.name === 'ObjectExpression';
  if (parent.name === 'ArgList')
    return isObject || [WRAPPER, AFTER_SETTING].some((call) => matchAt(call, code, node.from)) ? parent.parent : null;
  // As in `PASSWORD: str({ default: '…' })` and `secrets = { stripe: '…' }`.
  if (parent.name === 'Property') {
    const key = code.slice(parent.from, node.from);
    const isInGroup = key !== '' && SECRET_GROUP.test(matchAt(ASSIGNED_TO, code, parent.parent!.from)?.[1] ?? '');
    return isInGroup || DEFAULT_KEY.test(key) ? parent.parent : null;
  }
  const isFirst = node.from === parent.from;
  if (parent.name === 'CallExpression') return isFirst ? parent : null;
  if (isTested(node) || (parent.name === 'MemberExpression' && !isFirst)) return null;
  return PASSES_VALUE_ON.test(parent.name) ? parent : null;
}
