/** Finds every value that an expression can have within its file. A warning must not rest on a guess. */
import type { AnyNode } from 'acorn';
import { group } from 'd3-array';
import { createFollower, readProperties, type Property } from './follow.ts';
import { moduleOf } from './imports.ts';
import { memoise } from './memoise.ts';
import { nodesOfType, sourceOf, textOf, type Source } from './source.ts';
import { ancestorsOf, isFunction, keyOf, methodCallsIn } from './tree.ts';

const follow = createFollower((node) => {
  switch (node.type) {
    case 'AwaitExpression':
      return moduleOf(node) ? [] : [node.argument];
    case 'ChainExpression':
      return [node.expression];
    case 'ConditionalExpression':
      return [node.consequent, node.alternate];
    case 'LogicalExpression':
      return node.operator === '&&' ? [node.right] : [node.left, node.right];
    case 'CallExpression':
      return textOf(node.callee) === 'Object.freeze' ? node.arguments : resultsOf(node.callee);
    default:
      return undefined;
  }
});

export const valuesOf = (node: AnyNode | undefined): AnyNode[] => (node ? follow(node) : []);
export const propertiesOf = (object: AnyNode): Property[] => readProperties(object, follow);

/** The `return` statements of each function in a file. */
const returnsIn = memoise((source: Source) =>
  group(nodesOfType(source, 'ReturnStatement'), (statement) => ancestorsOf(statement).find(isFunction)),
);

/** The expressions that a function in this file returns. */
function resultsOf(callee: AnyNode | undefined): AnyNode[] {
  return valuesOf(callee)
    .filter(isFunction)
    .flatMap((fn): AnyNode[] => {
      if (fn.body.type !== 'BlockStatement') return [fn.body];
      return (returnsIn(sourceOf(fn)).get(fn) ?? []).flatMap(({ argument }) => argument ?? []);
    });
}

/** The calls of `push` on each array in a file. */
const pushesIn = memoise(({ nodes }: Source) => {
  const pushes = methodCallsIn(nodes)
    .filter(({ method }) => method === 'push')
    .flatMap(({ call, object }) => valuesOf(object).map((array) => ({ call, array })));
  return group(pushes, ({ array }) => array);
});

/** The items of an array literal, of `list.map(…)` or `Array.from(…)`, and those that are pushed onto a variable. */
export function itemsOf(list: AnyNode, seen = new Set<AnyNode>()): AnyNode[] {
  return valuesOf(list).flatMap((node) => {
    if (seen.has(node)) return [];
    seen.add(node);
    if (node.type === 'CallExpression') {
      const isMapped = keyOf(node.callee) === 'map' || textOf(node.callee) === 'Array.from';
      return isMapped ? resultsOf(node.arguments.at(-1)) : [];
    }
    if (node.type !== 'ArrayExpression') return [];
    const pushed = (pushesIn(sourceOf(node)).get(node) ?? []).flatMap(({ call }) => call.arguments);
    return [...node.elements, ...pushed].flatMap((item) =>
      item?.type === 'SpreadElement' ? itemsOf(item.argument, seen) : (item ?? []),
    );
  });
}
