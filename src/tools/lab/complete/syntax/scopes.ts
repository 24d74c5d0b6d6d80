import type { AnyNode, Identifier } from 'acorn';
import { ancestorsOf, isFunction, parentOf } from './tree.ts';

export interface Binding {
  /** The name where it is declared. */
  readonly id: Identifier;
  readonly isTopLevel: boolean;
  readonly references: Identifier[];
}

export interface Scopes {
  /** For both declarations and references. */
  readonly bindings: ReadonlyMap<AnyNode, Binding>;
  readonly topLevel: ReadonlyMap<string, Binding>;
  /** References with no declaration in the file, which includes globals. */
  readonly undeclared: ReadonlyMap<string, readonly Identifier[]>;
}

const BLOCK = /^(?:Program|BlockStatement|StaticBlock|SwitchStatement|For\w*Statement)$/;

function namesIn(pattern: AnyNode | null | undefined): Identifier[] {
  switch (pattern?.type) {
    case 'Identifier':
      return [pattern];
    case 'ObjectPattern':
      return pattern.properties.flatMap((part) => namesIn(part.type === 'Property' ? part.value : part));
    case 'ArrayPattern':
      return pattern.elements.flatMap(namesIn);
    case 'AssignmentPattern':
      return namesIn(pattern.left);
    case 'RestElement':
      return namesIn(pattern.argument);
    default:
      return [];
  }
}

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

/** Matches every name to its declaration. @param nodes a whole program, starting with its root */
export function findScopes(nodes: readonly AnyNode[]): Scopes {
  const root = nodes[0]!;
  const scopes = new Map<AnyNode, Map<string, Binding>>();
  const bindings = new Map<AnyNode, Binding>();
  const undeclared = new Map<string, Identifier[]>();
  const declare = (scope: AnyNode, pattern: AnyNode | null | undefined): void => {
    const names = scopes.get(scope) ?? new Map<string, Binding>();
    scopes.set(scope, names);
    for (const id of namesIn(pattern)) {
      const binding = names.get(id.name) ?? { id, isTopLevel: scope === root, references: [] };
      names.set(id.name, binding);
      bindings.set(id, binding);
    }
  };
  const blockOf = (node: AnyNode): AnyNode => ancestorsOf(node).find(({ type }) => BLOCK.test(type)) ?? root;
  for (const node of nodes) {
    if (node.type === 'VariableDeclaration') {
      const scope = node.kind === 'var' ? (ancestorsOf(node).find(isFunction) ?? root) : blockOf(node);
      for (const { id } of node.declarations) declare(scope, id);
    } else if (node.type === 'ImportDeclaration') for (const { local } of node.specifiers) declare(root, local);
    else if (node.type === 'CatchClause') declare(node, node.param);
    else if (node.type === 'FunctionDeclaration' || node.type === 'ClassDeclaration') declare(blockOf(node), node.id);
    else if (node.type === 'FunctionExpression' || node.type === 'ClassExpression') declare(node, node.id);
    if (isFunction(node)) for (const parameter of node.params) declare(node, parameter);
  }
  for (const node of nodes) {
    if (node.type !== 'Identifier' || bindings.has(node) || !isReference(node)) continue;
    const scope = ancestorsOf(node).find((ancestor) => scopes.get(ancestor)?.has(node.name));
    const binding = scope && scopes.get(scope)?.get(node.name);
    if (binding) bindings.set(node, binding);
    else if (!undeclared.has(node.name)) undeclared.set(node.name, []);
    (binding?.references ?? undeclared.get(node.name))?.push(node);
  }
  return { bindings, undeclared, topLevel: scopes.get(root) ?? new Map() };
}
