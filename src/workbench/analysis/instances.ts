/** Works out which expressions are BullMQ's classes and their instances. */
import type { AnyNode } from 'acorn';
import { CLASS_NAMES, type ClassName } from './api-types.ts';
import { definitionOf, ownerOfParameter } from './ast/follow.ts';
import { importOf } from './ast/imports.ts';
import { memoise } from './ast/memoise.ts';
import { findBinding } from './ast/scopes.ts';
import { bindingOf, nodesOfType, sourceOf, type Import, type Source } from './ast/source.ts';
import { asMethodCall, isFunction, keyOf, nameOf, parentOf } from './ast/tree.ts';
import { typeNameOf } from './ast/typescript.ts';
import { valuesOf } from './ast/values.ts';

export const asClassName = (name: string | undefined): ClassName | undefined =>
  CLASS_NAMES.find((className) => className === name);

/** Bull has the same names with different options, and the run already says that it is not supported. */
const isBullProgram = memoise(({ file }: Source) =>
  /(?:from|require\()\s*['"](?:@nestjs\/)?bull['"]/.test(file.source),
);

const nameInBullmq = (imported: Import | undefined): string | undefined =>
  imported?.module === 'bullmq' ? imported.name : undefined;

/** The name under which BullMQ exports what an expression refers to. A snippet may have left out the import. */
export function exportNameOf(expression: AnyNode): string | undefined {
  const [node = expression] = valuesOf(expression);
  if (node.type !== 'Identifier' || bindingOf(node)) return nameInBullmq(importOf(node, valuesOf));
  return isBullProgram(sourceOf(node)) ? undefined : node.name;
}

/** The class of an expression, if the file leaves no doubt about it. */
export function classOf(expression: AnyNode, depth = 0): ClassName | undefined {
  if (depth > 8) return undefined;
  const found = new Set(valuesOf(expression).map((node) => classOfValue(node, depth + 1)));
  return found.size === 1 ? [...found][0] : undefined;
}

function classOfValue(node: AnyNode, depth: number): ClassName | undefined {
  if (node.type === 'NewExpression') return asClassName(exportNameOf(node.callee));
  const call = asMethodCall(node);
  if (call) {
    if (!/^(?:on|once|add|getJob|getNextJob|upsertJobScheduler)$/.test(call.method)) return undefined;
    const owner = classOf(call.object, depth);
    if (call.method.startsWith('on')) return owner;
    return owner === 'Queue' || owner === 'Worker' ? 'Job' : undefined;
  }
  const definition = definitionOf(node);
  if (!definition) return undefined;
  const { scopes, typeImports } = sourceOf(node);
  const type = typeNameOf(definition) ?? '';
  // Without an import, `Job` is more likely to be the reader's own type.
  const binding = findBinding(scopes.get(definition), type);
  if (binding) return asClassName(exportNameOf(binding.id));
  if (typeImports.has(type)) return asClassName(nameInBullmq(typeImports.get(type)));
  return isJobParameter(definition, depth) ? 'Job' : undefined;
}

/** Whether a definition is the first parameter of a worker's processor, or of one of its listeners for jobs. */
function isJobParameter(definition: AnyNode, depth: number): boolean {
  const owner = ownerOfParameter(definition);
  if (owner?.params[0]?.start !== definition.start) return false;
  const listener = asMethodCall(parentOf(owner));
  if (listener && /^(?:active|completed|failed|progress)$/.test(nameOf(listener.call.arguments[0]) ?? ''))
    return classOf(listener.object, depth) === 'Worker';
  return processorsOf(sourceOf(owner)).has(owner);
}

/** The functions that are passed to `new Worker()`. */
const processorsOf = memoise((source: Source) => {
  const workers = nodesOfType(source, 'NewExpression').filter(({ callee }) => exportNameOf(callee) === 'Worker');
  return new Set(workers.flatMap((node) => valuesOf(node.arguments[1])).filter(isFunction));
});

/** Goes by the name of a variable that comes from elsewhere: undeclared, a parameter or imported from another tab. */
export function guessClassOf(expression: AnyNode): ClassName | undefined {
  const [node, other] = valuesOf(expression);
  if (other || !node || isBullProgram(sourceOf(node))) return undefined;
  const name = (node.type === 'Identifier' ? node.name : keyOf(node)) ?? '';
  if (/queue$/i.test(name)) return 'Queue';
  if (/flow(?:Producer)?$/i.test(name)) return 'FlowProducer';
  if (definitionOf(node)) return undefined;
  if (/worker$/i.test(name)) return 'Worker';
  return node.type === 'Identifier' && name === 'job' ? 'Job' : undefined;
}
