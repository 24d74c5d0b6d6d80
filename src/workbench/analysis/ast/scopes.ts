import type { AnyNode, Identifier } from 'acorn';
import { namesIn } from '#engine/runtime/index.ts';
import { isFunction, parentOf } from './tree.ts';
import { asEnum } from './typescript.ts';

export interface Binding {
  /** The name where it is declared. */
  readonly id: Identifier;
  readonly isTopLevel: boolean;
  readonly references: Identifier[];
}

interface Scope {
  readonly node: AnyNode;
  readonly outer: Scope | undefined;
  readonly names: Map<string, Binding>;
}

export interface Scopes {
  /** The innermost scope of every node. */
  readonly scopes: ReadonlyMap<AnyNode, Scope>;
  /** For both declarations and references. */
  readonly bindings: ReadonlyMap<AnyNode, Binding>;
  readonly topLevel: ReadonlyMap<string, Binding>;
  /** References with no declaration in the file, which includes globals. */
  readonly undeclared: ReadonlyMap<string, readonly Identifier[]>;
}

const SCOPE = /Function|^(?:BlockStatement|StaticBlock|SwitchStatement|For\w*Statement|CatchClause|ClassExpression)$/;

/** False for property names, labels and the like. */
function isReference(node: Identifier): boolean {
  const parent = parentOf(node)!;
  if (parent.type === 'MemberExpression') return parent.object === node || parent.computed;
  if ('key' in parent && 'computed' in parent && parent.key === node) return parent.computed || parent.value === node;
  if (parent.type === 'ExportSpecifier') {
    const declaration = parentOf(parent);
    return parent.local === node && declaration?.type === 'ExportNamedDeclaration' && !declaration.source;
  }
  return !/^(?:Labeled|Break|Continue|Meta|Import(?!Expression)|ExportAll)/.test(parent.type);
}

/** A scope and those around it, innermost first. */
export function chainOf(scope: Scope | undefined): Scope[] {
  const chain: Scope[] = [];
  for (let current = scope; current; current = current.outer) chain.push(current);
  return chain;
}

export const findBinding = (scope: Scope | undefined, name: string): Binding | undefined =>
  chainOf(scope)
    .find(({ names }) => names.has(name))
    ?.names.get(name);

/** Matches every name to its declaration. @param nodes a whole program, starting with its root */
export function findScopes(nodes: readonly AnyNode[]): Scopes {
  const root: Scope = { node: nodes[0]!, outer: undefined, names: new Map() };
  const scopes = new Map([[root.node, root]]);
  const bindings = new Map<AnyNode, Binding>();
  const undeclared = new Map<string, Identifier[]>();
  const declare = (scope: Scope, pattern: AnyNode | null | undefined): void => {
    for (const id of namesIn(pattern)) {
      const binding = scope.names.get(id.name) ?? { id, isTopLevel: scope === root, references: [] };
      scope.names.set(id.name, binding);
      bindings.set(id, binding);
    }
  };
  for (const node of nodes.slice(1)) {
    const outer = scopes.get(parentOf(node)!)!;
    const scope: Scope = SCOPE.test(node.type) ? { node, outer, names: new Map() } : outer;
    scopes.set(node, scope);
    if (node.type === 'VariableDeclaration') {
      const home = node.kind === 'var' ? (chainOf(outer).find((around) => isFunction(around.node)) ?? root) : outer;
      for (const { id } of node.declarations) declare(home, id);
    } else if (node.type === 'ImportDeclaration') for (const { local } of node.specifiers) declare(root, local);
    else if (node.type === 'CatchClause') declare(scope, node.param);
    else if (node.type === 'FunctionDeclaration' || node.type === 'ClassDeclaration') declare(outer, node.id);
    else if (node.type === 'FunctionExpression' || node.type === 'ClassExpression') declare(scope, node.id);
    else declare(outer, asEnum(node)?.id);
    if (isFunction(node)) for (const parameter of node.params) declare(scope, parameter);
  }
  for (const node of nodes) {
    if (node.type !== 'Identifier' || bindings.has(node) || !isReference(node)) continue;
    const binding = findBinding(scopes.get(node), node.name);
    if (binding) bindings.set(node, binding);
    else if (!undeclared.has(node.name)) undeclared.set(node.name, []);
    (binding?.references ?? undeclared.get(node.name))?.push(node);
  }
  return { scopes, bindings, undeclared, topLevel: root.names };
}
