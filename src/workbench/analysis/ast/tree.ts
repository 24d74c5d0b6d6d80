import type { AnyNode, CallExpression } from 'acorn';
import { isFunction, type FunctionNode } from '#engine/runtime/index.ts';
import { eraseTypes } from './typescript.ts';

export { isFunction, type FunctionNode };

const parents = new WeakMap<AnyNode, AnyNode>();

/** Erases the types, records each node's parent, and returns the nodes with parents before their children. */
export function linkTree(root: AnyNode): AnyNode[] {
  const nodes: AnyNode[] = [];
  // A long chain of calls is too deep for recursion.
  const pending = [root];
  for (let node = pending.pop(); node; node = pending.pop()) {
    nodes.push(node);
    for (const child of eraseTypes(node).toReversed()) {
      parents.set(child, node);
      pending.push(child);
    }
  }
  return nodes;
}

export const parentOf = (node: AnyNode): AnyNode | undefined => parents.get(node);

/** Innermost first. */
export function ancestorsOf(node: AnyNode): AnyNode[] {
  const ancestors: AnyNode[] = [];
  for (let parent = parentOf(node); parent; parent = parentOf(parent)) ancestors.push(parent);
  return ancestors;
}

export const isInFunction = (node: AnyNode): boolean => ancestorsOf(node).some(isFunction);

/** The top-level statement that contains a node. */
export const statementOf = (node: AnyNode): AnyNode => ancestorsOf(node).at(-2) ?? node;

/** The text of a name, or of a literal without its quotes. */
export function nameOf(node: AnyNode | undefined): string | undefined {
  if (node?.type === 'Literal') return String(node.value);
  if (node?.type === 'PrivateIdentifier') return `#${node.name}`;
  return node?.type === 'Identifier' ? node.name : undefined;
}

/** The name in `object.name`, `object['name']`, `{ name: value }` or a class field. */
export function keyOf(node: AnyNode | undefined): string | undefined {
  if (!node || !('computed' in node)) return undefined;
  const key = node.type === 'MemberExpression' ? node.property : node.key;
  return node.computed && key.type !== 'Literal' ? undefined : nameOf(key);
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
