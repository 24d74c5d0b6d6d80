/** Works out which expressions are BullMQ's classes and their instances. */
import { CLASS_NAMES, type ClassName } from './api-types.ts';
import { closest, isFunction, partsOf, perFile, unwrap, type SourceFile, type SyntaxNode } from './source-file.ts';
import { definitionOf, initialiserOf, valuesOf } from './values.ts';

export const asClassName = (name: string | undefined): ClassName | undefined =>
  CLASS_NAMES.find((className) => className === name);

const LOADS_BULLMQ = /^(?:require|import)\(\s*['"]bullmq['"]\s*\)$/;
/** Bull has the same names with different options, and the run already says that it is not supported. */
const isBullProgram = perFile(({ source }) => /(?:from|require\()\s*['"](?:@nestjs\/)?bull['"]/.test(source));

const importOf = (definition: SyntaxNode): SyntaxNode | undefined =>
  closest(definition, ({ name }) => name === 'ImportDeclaration');

function isBullmqModule(file: SourceFile, expression: SyntaxNode | null | undefined): boolean {
  return valuesOf(file, expression).some((node) => {
    const parent = definitionOf(file, node)?.parent;
    if (parent?.name === 'ImportDeclaration') return file.name(parent.getChild('String')) === 'bullmq';
    return LOADS_BULLMQ.test(file.text(node));
  });
}

/** The name under which BullMQ exports what an expression refers to. A snippet may have left out the import. */
export function exportNameOf(file: SourceFile, expression: SyntaxNode | null | undefined): string | undefined {
  const [node] = valuesOf(file, expression);
  if (node?.name === 'MemberExpression')
    return isBullmqModule(file, node.firstChild) ? file.text(node.lastChild) : undefined;
  if (node?.name !== 'VariableName' && node?.name !== 'TypeName') return undefined;
  const definition = definitionOf(file, node);
  if (!definition) return isBullProgram(file) ? undefined : file.text(node);
  const { parent, prevSibling } = definition;
  if (parent?.name === 'PatternProperty')
    return isBullmqModule(file, initialiserOf(parent.parent!)) ? file.text(parent.firstChild) : undefined;
  if (parent?.name !== 'ImportGroup' || file.name(importOf(definition)?.getChild('String')) !== 'bullmq')
    return undefined;
  return file.text(prevSibling?.name === 'as' ? prevSibling.prevSibling : definition);
}

/** The parts of `receiver.method(…)`. */
export function methodCallOf(call: SyntaxNode): { receiver: SyntaxNode; method: SyntaxNode } | undefined {
  const callee = call.name === 'CallExpression' ? unwrap(call.firstChild!) : undefined;
  if (callee?.name !== 'MemberExpression' || callee.lastChild?.name !== 'PropertyName') return undefined;
  return { receiver: callee.firstChild!, method: callee.lastChild };
}

export const argumentsOf = (call: SyntaxNode): SyntaxNode[] => partsOf(call.getChild('ArgList'));

/** The class of an expression, if the file leaves no doubt about it. */
export function classOf(file: SourceFile, expression: SyntaxNode, depth = 0): ClassName | undefined {
  if (depth > 8) return undefined;
  const found = new Set(valuesOf(file, expression).map((node) => classOfValue(file, node, depth + 1)));
  return found.size === 1 ? [...found][0] : undefined;
}

function classOfValue(file: SourceFile, node: SyntaxNode, depth: number): ClassName | undefined {
  if (node.name === 'NewExpression') return asClassName(exportNameOf(file, partsOf(node)[1]));
  const call = methodCallOf(node);
  if (call) {
    const method = file.text(call.method);
    if (!/^(?:on|once|add|getJob|getNextJob|upsertJobScheduler)$/.test(method)) return undefined;
    const owner = classOf(file, call.receiver, depth);
    if (method.startsWith('on')) return owner;
    return owner === 'Queue' || owner === 'Worker' ? 'Job' : undefined;
  }
  const definition = definitionOf(file, node);
  if (!definition) return undefined;
  const annotation = definition.nextSibling?.name === 'TypeAnnotation' ? definition.nextSibling.lastChild : undefined;
  const type = annotation?.name === 'ParameterizedType' ? annotation.firstChild : annotation;
  // Without an import, `Job` is more likely to be the reader's own type.
  if (type?.name === 'TypeName' && definitionOf(file, type)) return asClassName(exportNameOf(file, type));
  return isJobParameter(file, definition, depth) ? 'Job' : undefined;
}

/** Whether a definition is the first parameter of a worker's processor, or of one of its listeners for jobs. */
function isJobParameter(file: SourceFile, definition: SyntaxNode, depth: number): boolean {
  const list = definition.parent;
  if (list?.name !== 'ParamList' || partsOf(list)[0]?.from !== definition.from) return false;
  const owner = list.parent!;
  const outer = owner.parent?.name === 'ArgList' ? owner.parent.parent! : undefined;
  const listener = outer && methodCallOf(outer);
  if (listener && /^(?:active|completed|failed|progress)$/.test(file.name(argumentsOf(outer)[0])))
    return classOf(file, listener.receiver, depth) === 'Worker';
  return processorsOf(file).has(owner.from);
}

/** The positions of the functions that are passed to `new Worker()`. */
const processorsOf = perFile((file) => {
  const workers = file.all('NewExpression').filter((node) => exportNameOf(file, partsOf(node)[1]) === 'Worker');
  const processors = workers.flatMap((node) => valuesOf(file, argumentsOf(node)[1])).filter(isFunction);
  return new Set(processors.map(({ from }) => from));
});

/** Goes by the name of a variable that comes from elsewhere: undeclared, a parameter or imported from another tab. */
export function guessClassOf(file: SourceFile, expression: SyntaxNode): ClassName | undefined {
  const [node, other] = valuesOf(file, expression);
  if (other || !node || !/^(?:VariableName|MemberExpression)$/.test(node.name) || isBullProgram(file)) return undefined;
  const name = file.text(node);
  if (/queue$/i.test(name)) return 'Queue';
  if (/flow(?:Producer)?$/i.test(name)) return 'FlowProducer';
  if (definitionOf(file, node)) return undefined;
  if (/worker$/i.test(name)) return 'Worker';
  return name === 'job' ? 'Job' : undefined;
}
