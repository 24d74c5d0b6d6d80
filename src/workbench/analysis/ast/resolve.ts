/** Finds the one value that an expression most likely has, in any tab. A completion is only offered, so it may guess. */
import type { AnyNode } from 'acorn';
import { resolveTab } from '#engine/runtime/index.ts';
import { createFollower, initialiserOf, ownerOfParameter, readProperty, type Follow } from './follow.ts';
import { importOf } from './imports.ts';
import { bindingOf, nodesWithin, sourceOf, textOf, type Source } from './source.ts';
import { isFunction, keyOf, parentOf, statementOf, type FunctionNode } from './tree.ts';

export function findTab(from: Source, module: string): Source | undefined {
  const file = resolveTab(
    module,
    from.file,
    from.tabs.map((tab) => tab.file),
  );
  return from.tabs.find((tab) => tab.file === file);
}

/** Compiled TypeScript starts with `exports.a = exports.b = void 0`, and assigns the real values later. */
export const isExportPlaceholder = (node: AnyNode): boolean => /^(?:exports\.[\w$]+ = )+void 0;?$/.test(textOf(node));

/** Whether an expression is `exports.name`, which is how compiled TypeScript refers to a file's own exports. */
export const isOwnExport = (node: AnyNode): boolean =>
  node.type === 'MemberExpression' && textOf(node.object) === 'exports';

export function findExport(tab: Source, name: string): AnyNode | undefined {
  const id = tab.topLevel.get(name)?.id;
  if (id && statementOf(id).type === 'ExportNamedDeclaration') return id;
  for (const node of tab.nodes) {
    if (node.type === 'ExportDefaultDeclaration' && name === 'default') return node.declaration;
    if (node.type === 'ExportSpecifier' && textOf(node.exported) === name && bindingOf(node.local)) return node.local;
    if (node.type !== 'AssignmentExpression' || isExportPlaceholder(node)) continue;
    const target = textOf(node.left).replace(/^module\./, '');
    if (target === `exports.${name}` || (target === 'exports' && name === 'default')) return node.right;
    if (target === 'exports' && node.right.type === 'ObjectExpression') {
      const property = node.right.properties.find((part) => keyOf(part) === name);
      if (property?.type === 'Property') return property.value;
    }
  }
  return undefined;
}

/** Looks one step through an index file's `export … from` statements. */
function findReExport(tab: Source, name: string): AnyNode | undefined {
  return tab.program.body.flatMap((node) => {
    const origin = node.type.startsWith('Export') && 'source' in node && findTab(tab, String(node.source?.value));
    return (origin && findExport(origin, name)) || [];
  })[0];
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

const toList = (node: AnyNode | undefined): AnyNode[] => (node ? [node] : []);

const follow: Follow = createFollower((node) => {
  if (node.type === 'CallExpression') {
    const values = toList(resultOf(resolve(node.callee))).map(resolve);
    // Any other result may differ from one call to the next.
    return values.filter(({ type }) => type === 'NewExpression');
  }
  if (node.type === 'SequenceExpression') return node.expressions.slice(-1);
  if (isOwnExport(node)) return toList(findExport(sourceOf(node), keyOf(node) ?? ''));
  if (node.type !== 'Identifier' && node.type !== 'MemberExpression') return [];
  const imported = importOf(node);
  const tab = imported && findTab(sourceOf(node), imported.module);
  if (imported) return toList(tab && (findExport(tab, imported.name) ?? findReExport(tab, imported.name)));
  const owner = ownerOfParameter(node);
  if (owner) return toList(argumentFor(bindingOf(node)!.id, owner));
  // A variable that is assigned again, such as a pipeline in a loop, usually keeps the same kind of value.
  const initial = initialiserOf(node);
  return initial && [initial];
});

export const resolve = (node: AnyNode): AnyNode => follow(node)[0] ?? node;

/** The value of a property of an object literal, as it is written there. */
export const propertyOf = (object: AnyNode | undefined, key: string): AnyNode | undefined =>
  object && readProperty(object, key, follow)[0];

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
