import type { AnyNode } from 'acorn';
import { code } from '#ui/words.ts';
import { before, insertBlock, waitFor, type Step } from '../edits.ts';
import { sampleValue } from '../sample.ts';
import { inferShape } from '../shape.ts';
import { sourceOf } from '../syntax/source.ts';
import { ancestorsOf, isFunction, variableOf } from '../syntax/tree.ts';
import { WORK_MS } from '../templates.ts';
import { findInstances, findProducers, reachOf } from '../usage.ts';

/** Calls the functions that start workers or add jobs, if nothing else in the program does either. */
export const callUnusedFunctions: Step = (tabs) => {
  const workers = findInstances(tabs).filter(({ kind }) => kind === 'Worker');
  const unused = [workers, findProducers(tabs)].flatMap((group): AnyNode[] => {
    const nodes: AnyNode[] = group.map(({ node }) => node);
    if (nodes.some((node) => reachOf(node, tabs) === 'start')) return [];
    return nodes.flatMap((node) => {
      const fn = ancestorsOf(node).findLast(isFunction);
      return fn && reachOf(fn, tabs) === 'never' ? fn : [];
    });
  });
  return [...new Set(unused)].flatMap((fn) => {
    if (!isFunction(fn)) return [];
    const source = sourceOf(fn);
    const name = variableOf(fn) ?? fn.id?.name;
    if (!name || !source.topLevel.has(name)) return [];
    const values = fn.params
      .slice(0, fn.params.findLastIndex(({ type }) => !/^(?:Assignment|Rest)/.test(type)) + 1)
      .map((parameter) => {
        const shape = inferShape([], [parameter]);
        return sampleValue(shape.alias ?? 'options', shape, waitFor(source, WORK_MS));
      });
    // A function that takes a queue or a connection cannot be given made-up arguments.
    const needsRealValue = fn.params.some((parameter) => parameter.type === 'Identifier' && /queue$|connection|redis/i.test(parameter.name));
    if (needsRealValue) return [];
    const block = `// Added: a call, because nothing else runs this function.\n${name}(${values.join(', ')});`;
    return insertBlock(source, before(source, []), block, [`a call to ${code(name)}`]);
  });
};
