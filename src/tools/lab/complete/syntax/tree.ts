import type {
  AnonymousFunctionDeclaration,
  AnyNode,
  ArrowFunctionExpression,
  CallExpression,
  FunctionDeclaration,
  FunctionExpression,
} from 'acorn';

export type FunctionNode =
  | FunctionDeclaration
  | AnonymousFunctionDeclaration
  | FunctionExpression
  | ArrowFunctionExpression;

const parents = new WeakMap<AnyNode, AnyNode>();

const isNode = (value: unknown): value is AnyNode => typeof value === 'object' && value !== null && 'type' in value;

/** Records each node's parent, and returns the nodes with parents before their children. */
export function linkTree(root: AnyNode): AnyNode[] {
  const nodes: AnyNode[] = [];
  const visit = (node: AnyNode): void => {
    nodes.push(node);
    for (const child of new Set<unknown>(Object.values(node).flat())) {
      if (!isNode(child)) continue;
      parents.set(child, node);
      visit(child);
    }
  };
  visit(root);
  return nodes;
}

export const parentOf = (node: AnyNode): AnyNode | undefined => parents.get(node);

/** Innermost first. */
export function ancestorsOf(node: AnyNode): AnyNode[] {
  const ancestors: AnyNode[] = [];
  for (let parent = parentOf(node); parent; parent = parentOf(parent)) ancestors.push(parent);
  return ancestors;
}

export const isFunction = (node: AnyNode | undefined): node is FunctionNode => !!node?.type.includes('Function');
export const isInFunction = (node: AnyNode): boolean => ancestorsOf(node).some(isFunction);
export const isWithin = (node: AnyNode, outer: AnyNode): boolean => node === outer || ancestorsOf(node).includes(outer);

/** The top-level statement that contains a node. */
export const statementOf = (node: AnyNode): AnyNode => ancestorsOf(node).at(-2) ?? node;

/** The name in `object.name`, `object['name']` or `{ name: value }`. */
export function keyOf(node: AnyNode | undefined): string | undefined {
  if (node?.type !== 'MemberExpression' && node?.type !== 'Property') return undefined;
  const key = node.type === 'Property' ? node.key : node.property;
  if (key.type === 'Literal') return String(key.value);
  return key.type === 'Identifier' && !node.computed ? key.name : undefined;
}

export interface MethodCall {
  readonly call: CallExpression;
  readonly object: AnyNode;
  readonly method: string;
}

export function asMethodCall(call: AnyNode | undefined): MethodCall | undefined {
  if (call?.type !== 'CallExpression' || call.callee.type !== 'MemberExpression') return undefined;
  return { call, object: call.callee.object, method: keyOf(call.callee) ?? '' };
}

export const methodCallsIn = (nodes: readonly AnyNode[]): MethodCall[] =>
  nodes.flatMap((node) => asMethodCall(node) ?? []);

/** The calls of methods on these expressions. */
export function methodCallsOn(objects: readonly AnyNode[]): MethodCall[] {
  return objects.flatMap((object) => {
    const found = asMethodCall(ancestorsOf(object)[1]);
    return found?.object === object ? found : [];
  });
}

/** The variable that an expression initialises, if any. */
export function variableOf(node: AnyNode): string | undefined {
  const parent = parentOf(node);
  return parent?.type === 'VariableDeclarator' && parent.id.type === 'Identifier' ? parent.id.name : undefined;
}
