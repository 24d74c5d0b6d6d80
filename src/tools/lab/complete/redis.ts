import type { AnyNode } from 'acorn';
import { importOf } from '#workbench/analysis/ast/imports.ts';
import { resolve } from '#workbench/analysis/ast/resolve.ts';
import { textOf, type Source } from '#workbench/analysis/ast/source.ts';
import { asMethodCall, keyOf, methodCallsIn, parentOf, type MethodCall } from '#workbench/analysis/ast/tree.ts';

/** Methods that only a Redis client is likely to have. */
export const REDIS_COMMAND =
  /^(?:z(?:add|range|rev|rem|score|card|count|incr|pop|rank|scan|union|inter)\w*|h(?:m?[gs]et|getall|del|incrby)|[lr](?:push|pop)|b[lrz]pop\w*|s(?:add|members|ismember)|x(?:add|read|range)\w*|lrange|setex|setnx|p?expire|incr|incrby|m[gs]et|defineCommand|scanStream)$/i;
/** The longest chain of commands to follow. */
const MAX_CHAIN = 200;

/** Whether a client's method is a common command, and so returns a promise of the reply. */
export const isCommand = (method: string): boolean =>
  /^(?:get|set|del|exists|keys|p?ttl|llen|decr|eval|call|publish|ping)$/.test(method) ||
  (REDIS_COMMAND.test(method) && !/Command|Stream/.test(method));

export const isRedisClassName = (name: string): boolean => /^(?:I[Oo])?[Rr]edis\d?$/.test(name) && /^[A-Z]/.test(name);

export const isRedisClass = (node: AnyNode): boolean =>
  isRedisClassName(textOf(node)) || importOf(node)?.module === 'ioredis';

/** People also call a client `Redis` or `IORedis`, so the name alone does not say that it is the class. */
export function isUsedAsClass(use: AnyNode): boolean {
  const parent = parentOf(use)!;
  if (parent.type === 'NewExpression') return parent.callee === use;
  if (parent.type === 'MemberExpression')
    return /^(?:[A-Z][a-z]\w*|createClient|default|prototype)$/.test(keyOf(parent) ?? '');
  return /^(?:Class|Binary)/.test(parent.type);
}

/** What added code can call the ioredis class in this file. */
export function nameRedisClass({ topLevel, undeclared }: Source): string {
  const isUsable = (name: string): boolean => {
    const binding = topLevel.get(name);
    return binding ? importOf(binding.id)?.module === 'ioredis' : (undeclared.get(name)?.some(isUsedAsClass) ?? true);
  };
  return ['Redis', 'IORedis'].find(isUsable) ?? 'Redis2';
}

export function isClient(node: AnyNode): boolean {
  const value = resolve(node);
  return value.type === 'NewExpression' && isRedisClass(value.callee);
}

export const startsBatch = ({ method, call }: MethodCall): boolean =>
  /^(?:pipeline|multi)$/.test(method) &&
  call.arguments.every(
    (node) => /^(?:Array|Object)Expression$/.test(node.type) || /commands|cmds|ops/i.test(textOf(node)),
  );

/** The call of `pipeline()` or `multi()` that a chain of commands starts with. */
export function batchOf(node: AnyNode, depth = 0): MethodCall | undefined {
  const link = depth < MAX_CHAIN ? asMethodCall(resolve(node)) : undefined;
  return !link || startsBatch(link) ? link : batchOf(link.object, depth + 1);
}

/** The calls of `exec()` that send a pipeline or a transaction. */
export const findBatchRuns = (tabs: readonly Source[]): MethodCall[] =>
  methodCallsIn(tabs.flatMap(({ nodes }) => nodes)).filter(
    ({ method, object }) => method === 'exec' && (batchOf(object) !== undefined || isClient(object)),
  );
