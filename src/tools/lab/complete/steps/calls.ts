import type { AnyNode } from 'acorn';
import { code } from '#lib/words.ts';
import { sourceOf } from '#workbench/analysis/ast/source.ts';
import { ancestorsOf, isFunction, variableOf, type FunctionNode } from '#workbench/analysis/ast/tree.ts';
import { before, insertBlock, waitFor, type Step } from '../edits.ts';
import { findBatchRuns, nameRedisClass } from '../redis.ts';
import { REDIS_OPTIONS, sampleValue } from '../sample.ts';
import { inferShape } from '../shape.ts';
import { WORK_MS } from '../templates.ts';
import { asCommonJsExport, findInstances, findProducers, reachOf } from '../usage.ts';

const isBatchClient = (parameter: AnyNode): boolean =>
  ['pipeline', 'multi'].some((method) => inferShape([], [parameter]).properties.get(method)?.result);

/** Undefined if the function takes a queue or a connection, which cannot be made up unless it is used as a plain client. */
function sampleArguments(fn: FunctionNode | undefined): string | undefined {
  const parameters = fn?.params ?? [];
  if (
    parameters.some(
      (node) =>
        node.type === 'Identifier' && /(?:queue|connection|redis|client)$/i.test(node.name) && !isBatchClient(node),
    )
  ) {
    return undefined;
  }
  return parameters
    .slice(0, parameters.findLastIndex(({ type }) => !/^(?:Assignment|Rest)/.test(type)) + 1)
    .map((parameter) => {
      if (isBatchClient(parameter))
        return `new ${nameRedisClass(sourceOf(parameter))}({ ${REDIS_OPTIONS.join(', ')} })`;
      const shape = inferShape([], [parameter]);
      return sampleValue(shape.alias ?? 'options', shape, waitFor(sourceOf(parameter), WORK_MS));
    })
    .join(', ');
}

/** A call to a top-level or exported function, or to a method of a top-level class. */
function describeCall(fn: FunctionNode): { name: string; text: string } | undefined {
  const values = sampleArguments(fn);
  if (values === undefined) return undefined;
  const exported = asCommonJsExport(fn);
  if (exported) return { name: exported.name, text: `${exported.path}(${values})` };
  const [method, , owner] = ancestorsOf(fn);
  if (method?.type !== 'MethodDefinition' || owner?.type !== 'ClassDeclaration' || !owner.id) {
    const name = variableOf(fn) ?? fn.id?.name;
    return name && sourceOf(fn).topLevel.has(name) ? { name, text: `${name}(${values})` } : undefined;
  }
  if (method.kind === 'constructor') return { name: owner.id.name, text: `new ${owner.id.name}(${values})` };
  const constructor = owner.body.body.find((part) => part.type === 'MethodDefinition' && part.kind === 'constructor');
  const needed = sampleArguments(constructor?.type === 'MethodDefinition' ? constructor.value : undefined);
  if (method.key.type !== 'Identifier' || (!method.static && needed === undefined)) return undefined;
  const object = method.static ? owner.id.name : `new ${owner.id.name}(${needed})`;
  return { name: method.key.name, text: `${object}.${method.key.name}(${values})` };
}

/** Calls the functions that start workers, add jobs or send pipelines, if nothing else in the program does. */
export const callUnusedFunctions: Step = (tabs) => {
  const workers = findInstances(tabs).filter(({ kind }) => kind === 'Worker');
  // A queue that is a parameter or an injected field would be a stand-in, which adds no job.
  const producers = findProducers(tabs).filter(({ node, address }) => address ?? reachOf(node, tabs) === 'start');
  const batches = findInstances(tabs).length === 0 ? findBatchRuns(tabs).map(({ call }) => ({ node: call })) : [];
  const unused = [workers, producers, batches].flatMap((group): AnyNode[] => {
    const nodes: AnyNode[] = group.map(({ node }) => node);
    if (nodes.some((node) => reachOf(node, tabs) === 'start')) return [];
    return nodes.flatMap((node) => {
      const fn = ancestorsOf(node).findLast(isFunction);
      return fn && reachOf(fn, tabs) === 'never' ? fn : [];
    });
  });
  return [...new Set(unused)].flatMap((fn) => {
    const call = isFunction(fn) ? describeCall(fn) : undefined;
    if (!call) return [];
    const source = sourceOf(fn);
    const block = `// Added: a call, because nothing else runs this code.\n${call.text};`;
    return insertBlock(source, before(source, []), block, [`a call to ${code(call.name)}`]);
  });
};
