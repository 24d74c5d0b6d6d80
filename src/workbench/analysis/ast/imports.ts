/** Works out which module a value comes from, with `import` or with `require`. */
import type { AnyNode } from 'acorn';
import { bindingOf, textOf, type Import } from './source.ts';
import { ancestorsOf, keyOf, nameOf } from './tree.ts';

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

/** The module, if an expression is the whole of one or its default export. */
function wholeModuleOf(node: AnyNode): string | undefined {
  const id = bindingOf(node)?.id;
  if (!id) return moduleOf(node);
  const [parent, grandparent] = ancestorsOf(id);
  if (parent?.type === 'VariableDeclarator') return moduleOf(parent.init);
  return /^Import(?:Default|Namespace)/.test(parent!.type) ? moduleOf(grandparent) : undefined;
}

function toImport(origins: readonly AnyNode[], name = ''): Import | undefined {
  const [module] = origins.flatMap((origin) => wholeModuleOf(origin) ?? []);
  return module === undefined ? undefined : { module, name };
}

/** Where an imported value comes from. @param follow finds the module if it has been passed to another variable */
export function importOf(node: AnyNode, follow = (object: AnyNode): AnyNode[] => [object]): Import | undefined {
  const id = bindingOf(node)?.id;
  const [parent, grandparent, declarator] = id ? ancestorsOf(id) : [];
  const value = parent?.type === 'VariableDeclarator' ? parent.init : node;
  if (value?.type === 'MemberExpression') return toImport(follow(value.object), keyOf(value));
  if (parent?.type === 'ImportSpecifier') return toImport([grandparent!], nameOf(parent.imported));
  if (parent?.type === 'Property' && declarator?.type === 'VariableDeclarator' && declarator.init)
    return toImport(follow(declarator.init), keyOf(parent));
  return toImport([node], 'default');
}
