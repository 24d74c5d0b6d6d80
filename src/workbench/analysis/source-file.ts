import { parser } from '@lezer/javascript';

export type Tree = ReturnType<typeof parser.parse>;
export type SyntaxNode = Tree['topNode'];

const typeScript = parser.configure({ dialect: 'ts' });
const FUNCTION = /^(?:ArrowFunction|FunctionExpression|FunctionDeclaration|MethodDeclaration)$/;
const SCOPE = /^(?:Script|Block|ForStatement|CatchClause|SwitchBody)$/;
const PUNCTUATION = /^(?:[()[\]{},;]|LineComment|BlockComment)$/;

export const parseSource = (source: string): Tree => typeScript.parse(source);

export const isFunction = (node: SyntaxNode): boolean => FUNCTION.test(node.name);

/** A node's children, without brackets, commas and comments. */
export function partsOf(node: SyntaxNode | null | undefined): SyntaxNode[] {
  const parts: SyntaxNode[] = [];
  for (let child = node?.firstChild; child; child = child.nextSibling)
    if (!PUNCTUATION.test(child.name) && !child.type.isError) parts.push(child);
  return parts;
}

export function closest(node: SyntaxNode, test: (ancestor: SyntaxNode) => boolean): SyntaxNode | undefined {
  for (let ancestor = node.parent; ancestor; ancestor = ancestor.parent) if (test(ancestor)) return ancestor;
  return undefined;
}

/** Removes what doesn't change a value: parentheses, `await`, and TypeScript's casts and type arguments. */
export function unwrap(node: SyntaxNode): SyntaxNode {
  if (!/^(?:Parenthesized|Await|Instantiation|Postfix|Binary)Expression$/.test(node.name)) return node;
  const [first, second] = partsOf(node);
  if (node.name === 'BinaryExpression' && second?.name !== 'as' && second?.name !== 'satisfies') return node;
  const inner = node.name === 'AwaitExpression' ? second : first;
  return inner ? unwrap(inner) : node;
}

function scopeOf(definition: SyntaxNode): SyntaxNode | undefined {
  const { parent } = definition;
  const start = parent?.name === 'FunctionDeclaration' ? parent : definition;
  return closest(start, (node) => SCOPE.test(node.name) || isFunction(node) || node.name === 'Property');
}

/** A parsed program, with an index of its nodes and variables. It tolerates syntax errors. */
export class SourceFile {
  readonly source: string;
  readonly tree: Tree;
  readonly #nodes = new Map<string, SyntaxNode[]>();
  readonly #definitions = new Map<string, { node: SyntaxNode; from: number; to: number }[]>();

  constructor(source: string) {
    this.source = source;
    this.tree = parseSource(source);
    this.tree.iterate({ enter: ({ name, node }) => append(this.#nodes, name, node) });
    for (const node of this.all('VariableDefinition')) {
      const scope = scopeOf(node);
      const { from, to } = !scope || scope.name === 'Script' ? { from: 0, to: source.length } : scope;
      append(this.#definitions, this.text(node), { node, from, to });
    }
  }

  all(...types: string[]): SyntaxNode[] {
    return types.flatMap((type) => this.#nodes.get(type) ?? []);
  }

  text(node: SyntaxNode | null | undefined): string {
    return node ? this.source.slice(node.from, node.to) : '';
  }

  /** The text of a name, or of a string without its quotes. */
  name(node: SyntaxNode | null | undefined): string {
    return node?.name === 'String' ? this.text(node).slice(1, -1) : this.text(node);
  }

  /** The innermost definition of a name that is in scope at a position. */
  findDefinition(name: string, position: number): SyntaxNode | undefined {
    // Of the scopes around a position, the innermost is the last to start.
    let found: { node: SyntaxNode; from: number } | undefined;
    for (const scope of this.#definitions.get(name) ?? [])
      if (scope.from <= position && position <= scope.to && scope.from > (found?.from ?? -1)) found = scope;
    return found?.node;
  }

  namesAt(position: number): string[] {
    return [...this.#definitions.keys()].filter((name) => this.findDefinition(name, position));
  }
}

/** Computes something once for each file, so that long files don't take quadratic time. */
export function perFile<Value>(compute: (file: SourceFile) => Value): (file: SourceFile) => Value {
  const cache = new WeakMap<SourceFile, Value>();
  return (file) => {
    if (!cache.has(file)) cache.set(file, compute(file));
    return cache.get(file)!;
  };
}

function append<Item>(lists: Map<string, Item[]>, key: string, item: Item): void {
  const list = lists.get(key);
  if (list) list.push(item);
  else lists.set(key, [item]);
}
