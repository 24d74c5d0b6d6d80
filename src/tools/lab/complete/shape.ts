import type { AnyNode } from 'acorn';
import { constantOf, resolve } from '#workbench/analysis/ast/resolve.ts';
import { bindingOf, textOf } from '#workbench/analysis/ast/source.ts';
import { asMethodCall, isFunction, keyOf, parentOf } from '#workbench/analysis/ast/tree.ts';

/** What the code expects of a value, judging by how it uses it. */
export interface Shape {
  readonly properties: Map<string, Shape>;
  /** Constants that it is compared with. */
  comparisons: Set<string | number>;
  /** What a call returns, if it is called. */
  result?: Shape;
  /** Its items, if it is iterated. */
  item?: Shape;
  /** Its parts, if it is destructured as an array. */
  tuple?: (readonly [name: string, shape: Shape])[];
  /** The variable or option that receives it. */
  alias?: string | undefined;
  type?: 'number' | 'string' | 'boolean' | 'object';
  isClass?: boolean;
  isAwaited?: boolean;
  isPromise?: boolean;
  isRead?: boolean;
}

const ARRAY_METHOD = /^(?:map|forEach|filter|find|some|every|flatMap|reduce|join|push|sort|entries)$/;
const STRING_METHOD = /^(?:to(?:Upper|Lower)Case|trim|split|replace(?:All)?|(?:starts|ends)With|substring|includes)$/;
const MAX_DEPTH = 40;

const createShape = (): Shape => ({ properties: new Map(), comparisons: new Set() });

const constantsOf = (nodes: readonly (AnyNode | null | undefined)[]): (string | number)[] =>
  nodes.flatMap((node) => (node && constantOf(node)) ?? []);

function property(shape: Shape, key: string): Shape {
  if (!shape.properties.has(key)) shape.properties.set(key, createShape());
  return shape.properties.get(key)!;
}

/** @param uses expressions that read the value @param patterns parameters that receive it */
export function inferShape(uses: readonly AnyNode[], patterns: readonly AnyNode[] = []): Shape {
  const seen = new Set<AnyNode>();

  function bind(pattern: AnyNode | null | undefined, shape: Shape, depth: number): void {
    if (pattern?.type === 'AssignmentPattern') bind(pattern.left, shape, depth);
    else if (pattern?.type === 'Identifier') {
      shape.alias ??= pattern.name;
      for (const reference of bindingOf(pattern)?.references ?? []) follow(reference, shape, depth + 1);
    } else if (pattern?.type === 'ObjectPattern') {
      shape.type = 'object';
      for (const part of pattern.properties) {
        const key = keyOf(part);
        if (key && part.type === 'Property') bind(part.value, property(shape, key), depth);
      }
    } else if (pattern?.type === 'ArrayPattern') {
      shape.tuple = pattern.elements.map((element) => {
        const part = createShape();
        bind(element, part, depth);
        return [part.alias ?? 'item', part];
      });
    }
  }

  function followMember(member: AnyNode, shape: Shape, depth: number): void {
    const key = keyOf(member);
    const parent = parentOf(member);
    const call = parent?.type === 'CallExpression' && parent.callee === member ? parent : undefined;
    const callback = call?.arguments[0];
    const first = isFunction(callback) ? callback.params[key === 'reduce' ? 1 : 0] : undefined;
    if (key === undefined) shape.type ??= 'object';
    else if (call && /^(?:then|catch|finally)$/.test(key)) {
      shape.isAwaited = shape.isPromise = true;
      if (key === 'then') bind(first, shape, depth);
    } else if (call && ARRAY_METHOD.test(key) && (isFunction(callback) || /^(?:join|push|entries)$/.test(key))) {
      bind(first, (shape.item ??= createShape()), depth);
    } else if (key === 'length' || (call && key === 'slice')) shape.item ??= createShape();
    else if (/^\d+$/.test(key)) follow(member, (shape.item ??= createShape()), depth);
    else if (call && STRING_METHOD.test(key)) shape.type = 'string';
    else if (call && key === 'toFixed') shape.type = 'number';
    else if (key !== 'toString') follow(member, property(shape, key), depth);
  }

  function followArgument(call: AnyNode, callee: AnyNode, index: number, shape: Shape, depth: number): void {
    const target = resolve(callee);
    const isListener = index === 1 && /^(?:on|once)$/.test(asMethodCall(call)?.method ?? '');
    const isCallback = index === 0 && /^set(?:Timeout|Interval)$|\.(?:then|catch|map|forEach)$/.test(textOf(callee));
    const bullMqClass = /\b(?:Queue|QueueEvents|Worker|FlowProducer)$/.exec(textOf(callee))?.[0];
    if (isFunction(target)) bind(target.params[index], shape, depth);
    else if (isListener || isCallback) shape.result ??= createShape();
    else if (bullMqClass === 'Worker' && index === 1) (shape.result ??= createShape()).isAwaited = true;
    else if (bullMqClass) shape.type = index === 0 && bullMqClass !== 'FlowProducer' ? 'string' : 'object';
    else if (/\.(?:add|upsertJobScheduler)$/.test(textOf(callee))) shape.type ??= index === 0 ? 'string' : 'object';
    else if (textOf(callee).endsWith('.addBulk')) {
      const item = (shape.item ??= createShape());
      for (const key of ['name', 'data']) property(item, key);
    }
  }

  function follow(node: AnyNode, shape: Shape, depth: number): void {
    const parent = parentOf(node);
    if (!parent || seen.has(node) || depth > MAX_DEPTH) return;
    seen.add(node);
    if (parent.type === 'ReturnStatement' || isFunction(parent)) shape.isAwaited = true;
    else if (!/^(?:Await|Yield|Chain)Expression$|^ExpressionStatement$/.test(parent.type)) shape.isRead = true;
    switch (parent.type) {
      // Compiled TypeScript may have `yield` in place of `await`.
      case 'YieldExpression':
      case 'AwaitExpression':
        shape.isAwaited = true;
        return follow(parent, shape, depth);
      case 'ChainExpression':
      case 'LogicalExpression':
        return follow(parent, shape, depth);
      case 'MemberExpression':
        return parent.object === node ? followMember(parent, shape, depth + 1) : undefined;
      case 'CallExpression':
      case 'NewExpression':
        if (parent.callee !== node) {
          const index = parent.arguments.findIndex((argument) => argument === node);
          return followArgument(parent, parent.callee, index, shape, depth);
        }
        if (parent.type === 'NewExpression') shape.isClass = true;
        return follow(parent, (shape.result ??= createShape()), depth + 1);
      case 'TaggedTemplateExpression':
        return follow(parent, (shape.result ??= createShape()), depth + 1);
      case 'VariableDeclarator':
        return bind(parent.id, shape, depth);
      case 'ForOfStatement':
        if (parent.left.type !== 'VariableDeclaration') return;
        return bind(parent.left.declarations[0]?.id, (shape.item ??= createShape()), depth);
      case 'SwitchStatement':
        // The first case is a better place to start than a loop's condition for stopping.
        shape.comparisons = new Set([...constantsOf(parent.cases.map(({ test }) => test)), ...shape.comparisons]);
        return;
      case 'BinaryExpression':
        if (parent.operator === 'instanceof') shape.isClass ||= parent.right === node;
        else if (/^[!=]=/.test(parent.operator)) {
          for (const constant of constantsOf([parent.left === node ? parent.right : parent.left]))
            shape.comparisons.add(constant);
        } else if (/^[-*/%<>]/.test(parent.operator)) shape.type = 'number';
        return;
      case 'ClassDeclaration':
      case 'ClassExpression':
        shape.isClass = true;
        return;
      case 'SpreadElement':
        if (parentOf(parent)?.type === 'ObjectExpression') shape.type = 'object';
        else shape.item ??= createShape();
        return;
      case 'IfStatement':
      case 'WhileStatement':
        shape.type ??= 'boolean';
        return;
      case 'Property':
        shape.alias = keyOf(parent);
    }
  }

  const root = createShape();
  for (const use of uses) follow(use, root, 0);
  for (const pattern of patterns) bind(pattern, root, 0);
  return root;
}
