import type { AnyNode } from 'acorn';
import { resolveTab } from '#engine/runtime/index.ts';
import type { Binding } from './scopes.ts';
import { sourceOf, textOf, type Source } from './source.ts';
import { ancestorsOf, isFunction, keyOf, parentOf, statementOf, type FunctionNode } from './tree.ts';

/** Stops at definitions that refer to each other. */
const MAX_DEPTH = 12;

export const bindingOf = (node: AnyNode): Binding | undefined => sourceOf(node).bindings.get(node);

/** The module that an `import` statement or a call of `require` names. */
export function moduleOf(node: AnyNode | null | undefined): string | undefined {
  if (node?.type === 'ImportDeclaration') return String(node.source.value);
  if (node?.type === 'AwaitExpression' && node.argument.type === 'ImportExpression') {
    return node.argument.source.type === 'Literal' ? String(node.argument.source.value) : undefined;
  }
  if (node?.type !== 'CallExpression') return undefined;
  if (/^(?:\w+\.)?__import(?:Default|Star)$/.test(textOf(node.callee))) return moduleOf(node.arguments[0]);
  if (textOf(node.callee) !== 'require') return undefined;
  return node.arguments[0]?.type === 'Literal' ? String(node.arguments[0].value) : undefined;
}

export function findTab(from: Source, module: string): Source | undefined {
  const file = resolveTab(
    module,
    from.file,
    from.tabs.map((tab) => tab.file),
  );
  return from.tabs.find((tab) => tab.file === file);
}

interface Import {
  readonly module: string;
  /** `default` for a whole module too. */
  readonly name: string;
}

function toImport(origin: AnyNode | null | undefined, name = 'default'): Import | undefined {
  const module = moduleOf(origin);
  return module === undefined ? undefined : { module, name };
}

/** Where an imported value comes from. */
export function importOf(node: AnyNode): Import | undefined {
  if (node.type === 'MemberExpression') {
    const whole = node.object.type === 'MemberExpression' ? undefined : importOf(node.object);
    return whole?.name === 'default' ? { module: whole.module, name: keyOf(node) ?? '' } : undefined;
  }
  const id = bindingOf(node)?.id;
  if (!id) return toImport(node);
  const [parent, grandparent, declarator] = ancestorsOf(id);
  if (parent?.type === 'ImportSpecifier') return toImport(grandparent, textOf(parent.imported));
  if (parent?.type === 'VariableDeclarator') {
    const { init } = parent;
    return init?.type === 'MemberExpression' ? toImport(init.object, keyOf(init)) : toImport(init);
  }
  if (parent?.type === 'Property' && declarator?.type === 'VariableDeclarator') {
    return toImport(declarator.init, keyOf(parent));
  }
  return toImport(grandparent);
}

/** Compiled TypeScript starts with `exports.a = exports.b = void 0`, and assigns the real values later. */
export const isExportPlaceholder = (node: AnyNode): boolean => /^(?:exports\.[\w$]+ = )+void 0;?$/.test(textOf(node));

/** Whether an expression is `exports.name`, which is how compiled TypeScript refers to a file's own exports. */
export const isOwnExport = (node: AnyNode): boolean =>
  node.type === 'MemberExpression' && textOf(node.object) === 'exports';

function findExport(tab: Source, name: string): AnyNode | undefined {
  for (const node of tab.nodes) {
    if (node.type === 'ExportDefaultDeclaration' && name === 'default') return node.declaration;
    if (node.type === 'ExportSpecifier' && textOf(node.exported) === name) return node.local;
    if (node.type !== 'AssignmentExpression' || isExportPlaceholder(node)) continue;
    const target = textOf(node.left).replace(/^module\./, '');
    if (target === `exports.${name}` || (target === 'exports' && name === 'default')) return node.right;
    if (target === 'exports' && node.right.type === 'ObjectExpression') {
      const property = node.right.properties.find((part) => keyOf(part) === name);
      if (property?.type === 'Property') return property.value;
    }
  }
  return tab.topLevel.get(name)?.id;
}

function assignedTo(targets: readonly AnyNode[]): AnyNode | undefined {
  const values = targets.flatMap((target) => {
    const parent = parentOf(target);
    return parent?.type === 'AssignmentExpression' && parent.left === target ? parent.right : [];
  });
  return values.length === 1 ? values[0] : undefined;
}

/** The value of `this.name`, if the class sets it in one place. */
function fieldOf(member: AnyNode): AnyNode | undefined {
  const body = ancestorsOf(member).find((node) => node.type === 'ClassBody');
  const field = body?.body.find((part) => part.type === 'PropertyDefinition' && textOf(part.key) === keyOf(member));
  if (field?.type === 'PropertyDefinition' && field.value) return field.value;
  const uses = body ? nodesWithin(body).filter((node) => node.type === 'MemberExpression') : [];
  return assignedTo(uses.filter((use) => textOf(use) === textOf(member)));
}

/** The argument for a parameter, if its function is called in one place. */
function argumentFor(parameter: AnyNode, fn: FunctionNode): AnyNode | undefined {
  const owner = parentOf(fn);
  const id = owner?.type === 'VariableDeclarator' ? owner.id : fn.id;
  const [use, ...others]: readonly AnyNode[] =
    owner?.type === 'MethodDefinition'
      ? sourceOf(fn).nodes.filter((node) => node.type === 'MemberExpression' && keyOf(node) === textOf(owner.key))
      : ((id && bindingOf(id)?.references) ?? []);
  const call = use && others.length === 0 ? parentOf(use) : undefined;
  if (call?.type !== 'CallExpression' || call.callee !== use) return undefined;
  return call.arguments[fn.params.findIndex((candidate) => candidate === parameter)];
}

/** What a function such as `getQueue` or `createQueue` returns. */
function resultOf(fn: AnyNode): AnyNode | undefined {
  if (!isFunction(fn)) return undefined;
  if (fn.body.type !== 'BlockStatement') return fn.body;
  const last = fn.body.body.at(-1);
  return last?.type === 'ReturnStatement' ? (last.argument ?? undefined) : undefined;
}

function definitionOf(node: AnyNode, depth: number): AnyNode | undefined {
  if (node.type === 'CallExpression') {
    const result = resultOf(resolve(node.callee, depth + 4));
    // Any other result may differ from one call to the next.
    const value = result && resolve(result, depth + 4);
    return value?.type === 'NewExpression' ? value : undefined;
  }
  if (node.type === 'MemberExpression' && node.object.type === 'ThisExpression') return fieldOf(node);
  if (node.type === 'SequenceExpression') return node.expressions.at(-1);
  if (isOwnExport(node)) return findExport(sourceOf(node), keyOf(node) ?? '');
  if (node.type !== 'Identifier' && node.type !== 'MemberExpression') return undefined;
  const imported = importOf(node);
  const tab = imported && findTab(sourceOf(node), imported.module);
  if (imported) return tab && findExport(tab, imported.name);
  if (node.type === 'MemberExpression') return propertyOf(node.object, keyOf(node) ?? '', depth + 1);
  const binding = bindingOf(node);
  const parent = binding && parentOf(binding.id);
  if (parent?.type === 'FunctionDeclaration' && parent.id === binding?.id) return parent;
  if (binding && isFunction(parent)) return argumentFor(binding.id, parent);
  return parent?.type === 'VariableDeclarator' ? (parent.init ?? assignedTo(binding?.references ?? [])) : undefined;
}

/** Follows variables, properties and imports between tabs to the expression that gives a value. */
export function resolve(node: AnyNode, depth = 0): AnyNode {
  const definition = depth < MAX_DEPTH ? definitionOf(node, depth) : undefined;
  return definition ? resolve(definition, depth + 1) : node;
}

/** The value of a property of an object literal, as it is written there. */
export function propertyOf(object: AnyNode | null | undefined, key: string, depth = 0): AnyNode | undefined {
  const literal = object && depth < MAX_DEPTH ? resolve(object, depth) : undefined;
  if (literal?.type !== 'ObjectExpression') return undefined;
  for (const part of literal.properties.toReversed()) {
    if (part.type === 'Property' && keyOf(part) === key) return part.value;
    const spread = part.type === 'SpreadElement' && propertyOf(part.argument, key, depth + 3);
    if (spread) return spread;
  }
  return undefined;
}

export function constantOf(node: AnyNode): string | number | undefined {
  const value = resolve(node);
  if (value.type === 'TemplateLiteral' && value.expressions.length === 0) return value.quasis[0]?.value.cooked ?? '';
  if (value.type === 'MemberExpression') {
    return sourceOf(node)
      .tabs.map(({ enums }) => enums.get(textOf(value)))
      .find((member) => member !== undefined);
  }
  if (value.type !== 'Literal') return undefined;
  return typeof value.value === 'string' || typeof value.value === 'number' ? value.value : undefined;
}

export const nodesWithin = (outer: AnyNode): AnyNode[] =>
  sourceOf(outer).nodes.filter(({ start, end }) => start >= outer.start && end <= outer.end);

/** Whether a copy of an expression would mean the same at a position in a file's top level. */
export function isAvailableAt(expression: AnyNode, source: Source, position: number): boolean {
  return nodesWithin(expression).every((node) => {
    if (node.type === 'ThisExpression' || node.type === 'AwaitExpression') return false;
    if (isOwnExport(node))
      return sourceOf(node) === source && (findExport(source, keyOf(node) ?? '')?.end ?? 0) <= position;
    const binding = bindingOf(node);
    if (!binding) return true;
    if (sourceOf(node) !== source || !binding.isTopLevel) return false;
    const statement = statementOf(binding.id);
    return statement.type === 'ImportDeclaration' || statement.end <= position;
  });
}
