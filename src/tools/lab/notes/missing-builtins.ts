/** Recognises the errors that come from using a part of Node that the lab lacks. */
import type { AnyNode } from 'acorn';
import { group } from 'd3-array';
import missingPaths from 'virtual:lab-missing';
import { code } from '#lib/words.ts';
import { LESSONS } from '#engine/runtime/index.ts';
import { importOf } from '#workbench/analysis/ast/imports.ts';
import { memoise } from '#workbench/analysis/ast/memoise.ts';
import { resolve } from '#workbench/analysis/ast/resolve.ts';
import { bindingOf, type Source } from '#workbench/analysis/ast/source.ts';
import { ancestorsOf, keyOf, nameOf, parentOf } from '#workbench/analysis/ast/tree.ts';
import { placeOf, type Note, type ParsedRun } from './note.ts';

interface Use {
  readonly node: AnyNode;
  /** Such as `crypto.scryptSync`. */
  readonly path: string;
}

const MISSING = new Set(missingPaths);
/** A module, its member and that member's member. */
const MAX_DEPTH = 3;
const GLOBALS = new Map([
  ['Buffer', 'buffer.Buffer'],
  ['console', 'console'],
  ['crypto', 'crypto.webcrypto'],
  ['performance', 'perf_hooks.performance'],
  ['process', 'process'],
]);

// The record keeps only an error's message, and each browser has its own wording.
/** Captures the expression that was undefined. */
const NAMES_VALUE =
  /(?<![\w$.?])(?!undefined )([\w$.?]+)(?:\)? is (?:not a function|not a constructor|not iterable|undefined)|' as it is undefined)|evaluating 'new ([\w$.]+)/;
/** Captures the property that was read from it. */
const NAMES_PROPERTY = /of undefined \(reading '([\w$]+)'\)|undefined is not an object \(evaluating '[^']*\.([\w$]+)'/;
const NOT_PROMISIFIED = 'The "original" argument must be of type function';
const NOT_EXTENDED = 'Class extends value undefined';

function capture(pattern: RegExp, message: string): string {
  const match = pattern.exec(message);
  return match?.[1] ?? match?.[2] ?? '';
}

/** Where an expression comes from, as a path such as `util.types`, if that is a module or one of Node's globals. */
function pathOf(expression: AnyNode | null | undefined, depth = MAX_DEPTH): string | undefined {
  if (!expression || depth === 0) return undefined;
  const node = resolve(expression);
  const imported = importOf(node);
  if (imported) return imported.module.replace(/^node:/, '') + (imported.name === 'default' ? '' : `.${imported.name}`);
  const extend = (owner: AnyNode | null | undefined, member: AnyNode | undefined): string | undefined => {
    const path = pathOf(owner, depth - 1);
    return path && `${path}.${keyOf(member)}`;
  };
  if (node.type === 'MemberExpression') return extend(node.object, node);
  const id = bindingOf(node)?.id;
  if (!id) return node.type === 'Identifier' ? GLOBALS.get(node.name) : undefined;
  // As in `const { cpuUsage } = process`.
  const [property, , declarator] = ancestorsOf(id);
  return declarator?.type === 'VariableDeclarator' ? extend(declarator.init, property) : undefined;
}

const listUses = memoise((tabs: readonly Source[]): Use[] =>
  tabs
    .flatMap(({ nodes }) => nodes)
    .flatMap((node) => {
      const isRead = node.type === 'MemberExpression' || (bindingOf(node)?.id ?? node) !== node;
      const path = isRead ? pathOf(node) : undefined;
      return path !== undefined && MISSING.has(path) ? { node, path } : [];
    }),
);

/** Whether an expression in an error message, such as `require(...).loadavg`, could be this node. */
function isSpelling(text: string, node: AnyNode): boolean {
  if (node.type !== 'MemberExpression') return text === nameOf(node);
  const owner = nameOf(node.object) ?? keyOf(node.object);
  return `.${text}`.replaceAll('?', '').endsWith(`${owner ? `.${owner}` : ''}.${keyOf(node)}`);
}

/** Finds the use of a missing part of Node that explains an error message. A misspelt name is not one. */
export function findMissingBuiltin(message: string, tabs: readonly Source[]): Use | undefined {
  const [value, property] = [capture(NAMES_VALUE, message), capture(NAMES_PROPERTY, message)];
  const [isPromisified, isExtended] = [message.includes(NOT_PROMISIFIED), message.includes(NOT_EXTENDED)];
  // Most messages are ordinary output, which isn't worth a search of the code.
  if (!value && !property && !isPromisified && !isExtended) return undefined;
  return listUses(tabs).find(({ node }) => {
    const parent = parentOf(node)!;
    if (isSpelling(value, node)) return true;
    if (parent.type === 'MemberExpression') return property === keyOf(parent);
    if (parent.type !== 'CallExpression') return isExtended && 'superClass' in parent;
    return isPromisified && pathOf(parent.callee) === 'util.promisify';
  });
}

/** One note for each missing part that crashed a process, failed a job, or caused an error that the program printed. */
export function noteMissingBuiltins({ result, tabs }: ParsedRun): Note[] {
  const messages = new Set([
    ...result.errors.map(({ message }) => message),
    ...result.record.jobs.flatMap(({ spans }) => spans.flatMap(({ error }) => error ?? [])),
    ...result.lines.map(({ text }) => text),
  ]);
  const uses = [...messages].flatMap((message) => findMissingBuiltin(message, tabs) ?? []);
  return [...group(uses, ({ path }) => path)].map(([path, [first]]) => ({
    level: 'info',
    kind: 'limit',
    text: `Node has ${code(path)}, but the lab doesn’t, so the code that uses it failed. Replace it with a stub here, or run the same simulator under Node.`,
    status: `The lab doesn’t have ${path}.`,
    place: placeOf(first!.node),
    lesson: LESSONS.testing,
  }));
}
