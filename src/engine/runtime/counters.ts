/** Makes code report to its `Meter`: loop iterations, calls, lines, awaits and unused results. */
import type { AnyNode } from 'acorn';
import type { CodeEdits, Visitor } from './code-edits.ts';
import { isFunction } from './syntax.ts';

/** The variable through which compiled code reaches its `Meter`. */
export const METER = '$labMeter';

/** The run records which calls of these methods were reached, so that a note can point to one that was not. */
const WATCHED_METHOD = /^['"]?(?:add|addBulk|upsertJobScheduler|create|run)['"]?$/;

const isLoop = ({ type }: AnyNode): boolean => /^(?:For|While|DoWhile)/.test(type);
const isDirective = (node: AnyNode): boolean => 'directive' in node;

/** The text that identifies a statement in the source of a compiled function. See `Meter.discard`. */
export const discardMarker = (position: number, id: number): string => `${METER}.discard(${position},${id},`;

const isCall = ({ type }: AnyNode): boolean => /^(?:Call|New|Chain)Expression$/.test(type);

/** Whether this is a call such as `items.forEach(…)`, which drops the promises that its callback returns. */
function isIteration(node: AnyNode): boolean {
  if (node.type === 'ChainExpression') return isIteration(node.expression);
  if (node.type !== 'CallExpression' || node.callee.type !== 'MemberExpression') return false;
  const { property } = node.callee;
  return property.type === 'Identifier' && ['forEach', 'map'].includes(property.name);
}

/** @param offset is added to the line numbers that the code gives its `Meter` */
export function createCounterAdder(edits: CodeEdits, offset: number): Visitor {
  const positionOf = (node: AnyNode): number => offset + node.loc!.start.line;
  const pausingStatements = new Set<AnyNode | undefined>();
  return (node, ancestors) => {
    if (node.type === 'AwaitExpression' || node.type === 'YieldExpression') {
      pausingStatements.add(ancestors.findLast((each) => isFunction(each) || each.type === 'ExpressionStatement'));
      if (node.type === 'AwaitExpression') edits.wrap(node.argument, ` ${METER}.noteAwait(${positionOf(node)},`, ')');
    } else if (node.type === 'ExpressionStatement') {
      // Other code runs while a statement is paused, and its waits would be taken for the statement's own.
      if (!isCall(node.expression) || pausingStatements.has(node) || !ancestors.some(isFunction)) return;
      const marker = discardMarker(positionOf(node), node.start);
      edits.wrap(node.expression, ` ${marker}${METER}.waits.length,`, `,${isIteration(node.expression)})`);
    } else if (node.type === 'CallExpression' && node.callee.type === 'MemberExpression') {
      const { property } = node.callee;
      if (!WATCHED_METHOD.test(edits.original.slice(property.start, property.end))) return;
      // Brackets around the call would cut an optional chain short, so this adds an empty list of arguments.
      const start = node.arguments[0]?.start ?? node.end - 1;
      edits.insert(start, `...${METER}.noteCall(${positionOf(property)}),`);
    } else if (node.type === 'Program' || node.type === 'BlockStatement') {
      const target = ancestors.some(isFunction) ? `${METER}.line` : `${METER}.line=${METER}.topLevelLine`;
      for (const child of node.body)
        if (!isDirective(child)) edits.insert(child.start, `;${target}=${positionOf(child)};`);
    } else if (isLoop(node) || isFunction(node)) {
      const { body } = node as { body: AnyNode };
      const step = `${METER}.step(${positionOf(node)})`;
      if (isLoop(node)) edits.wrap(body, `{${step};`, '}');
      else if (body.type !== 'BlockStatement') edits.wrap(body, `(${step},`, ')');
      else {
        const first = body.body.find((child) => !isDirective(child));
        if (first) edits.insert(first.start, `;${step};`);
      }
    }
  };
}
