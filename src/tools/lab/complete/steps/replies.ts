import { sourceOf, textOf, type Source } from '#workbench/analysis/ast/source.ts';
import { isFunction, methodCallsIn, parentOf, variableOf, type MethodCall } from '#workbench/analysis/ast/tree.ts';
import { before, claimName, insertBlock, restyle, toLiteral, type Edit, type Step } from '../edits.ts';
import { batchOf, findBatchRuns, isClient, isCommand } from '../redis.ts';
import { findInstances } from '../usage.ts';

export const printsNothing = (tabs: readonly Source[]): boolean =>
  tabs.every(
    ({ nodes }) =>
      !methodCallsIn(nodes).some(({ call }) =>
        /^(?:console|logger)\.(?!error|warn)|^process\.stdout/.test(textOf(call)),
      ),
  );

/** Sends a top-level pipeline or transaction that the fragment only fills. */
export const sendBatches: Step = (tabs) =>
  tabs.flatMap((source) => {
    if (
      tabs.some(({ nodes }) =>
        methodCallsIn(nodes).some(({ method }) => /^(?:exec|discard|quit|disconnect)$/.test(method)),
      )
    )
      return [];
    return [...source.topLevel].flatMap(([name, { id }]) => {
      if (!batchOf(id)) return [];
      const block = `// Added: nothing is sent to Redis until this call.\n${name}.exec();`;
      return insertBlock(source, before(source, []), block, ['a call to `exec`']);
    });
  });

function isDiscarded({ call }: MethodCall): boolean {
  const parent = parentOf(call)!;
  return (parent.type === 'AwaitExpression' ? parentOf(parent) : parent)?.type === 'ExpressionStatement';
}

/** Whether `printResults` has dealt with it. */
function isPrinted({ call }: MethodCall): boolean {
  return sourceOf(call).file.source.includes(`console.log({ ${variableOf(parentOf(call)!)} })`);
}

/**
 * Prints the replies to pipelines and transactions, and to single commands if there is nothing else to see.
 * @param isSilent whether the reader's own code prints nothing
 */
export function printReplies(tabs: readonly Source[], isSilent: boolean): Edit[] {
  const showsCommands = isSilent && findInstances(tabs).length === 0;
  return tabs.flatMap((source) => {
    const calls = [
      ...findBatchRuns([source]).filter((found) => isSilent || isDiscarded(found)),
      ...methodCallsIn(source.nodes).filter(
        (found) => showsCommands && isCommand(found.method) && isClient(found.object),
      ),
    ].filter((found) => !isPrinted(found));
    if (calls.length === 0) return [];
    const log = claimName(source, 'logReply');
    const additions = ['a log line for each reply from Redis'];
    const helper = `// Added: prints a reply from Redis and passes it on.
function ${log}(command) {
  return (reply) => {
    console.log(command, reply);
    return reply;
  };
}`;
    return [
      ...calls.map(({ call, method }): Edit => {
        // A callback receives the error, which must not become an unhandled rejection as well.
        const onError = isFunction(call.arguments.at(-1)) ? ', () => {}' : '';
        const text = restyle(`.then(${log}(${toLiteral(method)})${onError})`, source);
        return { file: source.file.name, from: call.end, text, additions };
      }),
      insertBlock(source, before(source, []), helper, additions),
    ];
  });
}
