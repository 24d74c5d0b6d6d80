import type { AnyNode } from 'acorn';
import { resolve } from '#workbench/analysis/ast/resolve.ts';
import { nodesWithin, sourceOf, textOf } from '#workbench/analysis/ast/source.ts';
import {
  asMethodCall,
  isFunction,
  isInFunction,
  methodCallsIn,
  parentOf,
  statementOf,
  variableOf,
} from '#workbench/analysis/ast/tree.ts';
import { after, insertBlock, restyle, type Step } from '../edits.ts';
import { findInstances } from '../usage.ts';

/** Whether a handler, or a function that it calls, prints something. */
function hasOutput(handler: AnyNode): boolean {
  const called = nodesWithin(handler).flatMap((node) => (node.type === 'CallExpression' ? resolve(node.callee) : []));
  return [handler, ...called].some((node) => /\b(?:console|logger)\.(?:log|info)\b/.test(textOf(node)));
}

/** Reports the jobs of workers that would otherwise print nothing. */
export const addLogging: Step = (tabs) => {
  const isReported = methodCallsIn(tabs.flatMap(({ nodes }) => nodes)).some(
    ({ method, call }) => method === 'on' && /\.on\(\s*['"`]completed[^]*(?:console|logger)\./.test(textOf(call)),
  );
  if (isReported) return [];
  return findInstances(tabs).flatMap(({ kind, node }) => {
    const handler = kind === 'Worker' && node.arguments[1] ? resolve(node.arguments[1]) : undefined;
    if (!isFunction(handler) || hasOutput(handler)) return [];
    const source = sourceOf(node);
    const additions = ['a log line for each job'];
    const listeners = [
      ".on('completed', (job) => console.log('completed', job.name))",
      ".on('failed', (job, error) => console.log('failed', job?.name, error.message))",
    ];
    const comment = '// Added: a log line for each job.';
    const worker = variableOf(node);
    if (worker && !isInFunction(node) && source.topLevel.get(worker)?.id.start === parentOf(node)?.start) {
      const block = [comment, ...listeners.map((listener) => `${worker}${listener};`)].join('\n');
      return insertBlock(source, after(source, statementOf(node)), block, additions);
    }
    const text = [comment, ...listeners].map((line) => `\n  ${line}`).join('');
    return { file: source.file.name, from: node.end, text: restyle(text, source), additions };
  });
};

/** These return whole jobs, which would fill the console. */
const JOB_GETTER = /^get(?:Jobs?|NextJob|Flow|Waiting(?:Children)?|Active|Delayed|Completed|Failed|Prioritized)$/;
const QUERY = /^(?:get|is|count|export|mget|hm?get|[zlx](?:rev)?ran|zscore|[zs]card|smembers|ttl|exec$)/;

/** Prints the answers that a fragment asks for and then leaves unused. */
export const printResults: Step = (tabs) =>
  tabs.flatMap((source) =>
    [...source.topLevel].flatMap(([name, { id, references }]) => {
      const declarator = parentOf(id);
      const value = declarator?.type === 'VariableDeclarator' ? declarator.init : undefined;
      const method = value?.type === 'AwaitExpression' ? (asMethodCall(value.argument)?.method ?? '') : '';
      const statement = statementOf(id);
      const isUnused = references.length === 0 && statement.type === 'VariableDeclaration';
      if (!isUnused || !QUERY.test(method) || JOB_GETTER.test(method)) return [];
      const text = restyle(`\nconsole.log({ ${name} });`, source) + ' // Added, to show the result.';
      return {
        file: source.file.name,
        from: after(source, statement),
        text,
        additions: ['a log line for each result'],
      };
    }),
  );
