import type { AnyNode } from 'acorn';
import { code } from '#lib/words.ts';
import { LESSONS, PRO, type RunError } from '#engine/runtime/index.ts';
import { importOf } from '#workbench/analysis/ast/imports.ts';
import { nodesOfType, parseSource, textOf, type Source } from '#workbench/analysis/ast/source.ts';
import { ancestorsOf, keyOf, methodCallsIn, statementOf } from '#workbench/analysis/ast/tree.ts';
import { placeOf, type Note, type ParsedRun } from './note.ts';

type Cause = Pick<Note, 'text' | 'place'>;

const NEEDS_APPLICATION =
  /Cannot import '[^']*' (?:in the lab|because no tab)|The lab does not support (?:NestJS|decorators)|the lab has no network/;
/** In a class, `catch (error) {}` and an anonymous function also parse as methods. */
const KEYWORD = /^(?:if|for|while|switch|catch|function)$/;
const TESTING_NOTE: Note = {
  level: 'info',
  kind: 'limit',
  text: 'If this code needs the rest of your application, you can run the same simulator in your own tests, with a fake clock.',
  lesson: LESSONS.testing,
};

/** An uncaught error is already in the console, so it only gets a note if there is something to add. */
export function noteErrors({ result, tabs }: ParsedRun): Note[] {
  const errors = [...new Map(result.errors.map((error) => [error.message, error])).values()];
  const causes = errors.flatMap((error): Note[] => {
    const cause =
      explainProClass(error.message, tabs) ??
      explainClassAsClient(error.message, tabs) ??
      explainMissingThis(error, tabs) ??
      explainLoneMethod(error, tabs);
    return cause ? [{ level: 'warning', kind: 'option', ...cause }] : [];
  });
  return errors.some(({ message }) => NEEDS_APPLICATION.test(message)) ? [...causes, TESTING_NOTE] : causes;
}

/** Explains the error from a class of BullMQ Pro that was never imported. */
function explainProClass(message: string, tabs: readonly Source[]): Cause | undefined {
  const name = /^ReferenceError: .*\b((?:Queue|Worker|Job|FlowProducer|QueueEvents)Pro)\b/.exec(message)?.[1];
  const [use] = tabs.flatMap(({ undeclared }) => (name && undeclared.get(name)) || []);
  return use && { text: PRO, place: placeOf(use) };
}

/** Explains an error that came from calling a command on the ioredis class, as in `Redis.get(key)`. */
export function explainClassAsClient(message: string, tabs: readonly Source[]): Cause | undefined {
  const name = /\.(\w+) is not a function/.exec(message)?.[1];
  const found = methodCallsIn(name ? tabs.flatMap(({ nodes }) => nodes) : []).find(
    ({ object, method }) => method === name && importOf(object)?.module === 'ioredis',
  );
  if (!found) return undefined;
  const text = `The code calls ${code(found.method)} on the class that it imports from ioredis, but only a client has commands. Create a client with \`new\` and call ${code(found.method)} on that.`;
  return { text, place: placeOf(found.call) };
}

const bindsThis = ({ type }: AnyNode): boolean => /^(?:Function|ClassBody)/.test(type);

/** Explains an error in code such as `this.queue.add(…)` that was copied out of its class. */
function explainMissingThis({ message, process, line = 0 }: RunError, tabs: readonly Source[]): Cause | undefined {
  const source = tabs.find(({ file }) => file.name === process);
  if (!source || !/^TypeError.*undefined/.test(message)) return undefined;
  const field = nodesOfType(source, 'MemberExpression').find((node) => {
    if (node.object.type !== 'ThisExpression') return false;
    const owner = ancestorsOf(node).find(bindsThis);
    const { start, end } = statementOf(node).loc!;
    const isCause = owner?.type === 'FunctionDeclaration' ? node.loc!.start.line === line : !owner;
    return isCause && start.line <= line && line <= end.line;
  });
  if (!field) return undefined;
  const text = `${code(textOf(field))} has no value, because this code is outside its class. Remove each \`this.\`, and the lab can offer to declare what is missing.`;
  return { text, place: placeOf(field) };
}

/** Explains a syntax error in a tab that is valid as the inside of a class, apart from its imports. */
function explainLoneMethod({ message, process }: RunError, tabs: readonly Source[]): Cause | undefined {
  const source = tabs.find(({ file }) => file.name === process);
  if (!source || !message.startsWith('SyntaxError')) return undefined;
  const { name, source: text } = source.file;
  const start = nodesOfType(source, 'ImportDeclaration').at(-1)?.end ?? 0;
  // The declarations of private fields were left behind with the class.
  const members = text.slice(start).replaceAll('.#', '._');
  try {
    const wrapped = parseSource({ name, source: `${text.slice(0, start)};(class extends Object {${members}\n})` });
    const [method] = nodesOfType(wrapped, 'MethodDefinition');
    if (!method || KEYWORD.test(keyOf(method) ?? '')) return undefined;
    const advice = nodesOfType(wrapped, 'ThisExpression').length > 0 ? ', and remove each `this.`' : '';
    return {
      text: `${code(textOf(method.key))} is written as a class method, so it cannot run without its class. Paste only its body${advice}.`,
      place: placeOf(method.key),
    };
  } catch {
    // The syntax error has another cause.
    return undefined;
  }
}
