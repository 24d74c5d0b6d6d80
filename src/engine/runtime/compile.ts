import type { AnyNode } from 'acorn';
import { fullAncestor } from 'acorn-walk';
import { transform } from 'sucrase';
import { isTypeScript } from './language.ts';
import { anonymousVariable, readLinks, type Links } from './modules/links.ts';
import { DECORATORS, NEST } from './modules/unsupported.ts';
import { MISSING_ASYNC, parseProgram } from './parse.ts';
import type { ProgramFile } from './run-spec.ts';

/** The variables through which compiled code reaches its `Meter`, `import.meta` and `import()`. */
export const METER = '$labMeter';
export const IMPORT_META = '$labMeta';
export const DYNAMIC_IMPORT = '$labDynamicImport';
/** The function to which compiled code gives a name and a getter for each of its exports. */
export const EXPORT = '$labExport';

const DECORATOR = /(?:^|[(,;{]|\bexport)\s*@[A-Za-z_$]/;
/** The run records which calls of these methods were reached, so that a note can point to one that was not. */
const WATCHED_METHOD = /^['"]?(?:add|addBulk|upsertJobScheduler|create|run)['"]?$/;

/** The prologue and the body make up a function, with the same line numbers as the source. Imports load between them. */
export interface CompiledProgram extends Links {
  readonly prologue: string;
  readonly body: string;
  readonly isModule: boolean;
  readonly hasTopLevelAwait: boolean;
}

/**
 * @param offset is added to the line numbers that the code gives its `Meter`
 * @throws {SyntaxError} with the position in `loc.line`
 */
export function compile({ name, source }: ProgramFile, offset = 0): CompiledProgram {
  const text = name.endsWith('.json') ? `module.exports = ${source}` : source.replace(/^\uFEFF?#!.*/, '');
  const isModule = /\.m[jt]s$/.test(name) || /^\s*(?:import|export)[\s{*'"]|^await\s/m.test(text);
  try {
    if (!isTypeScript({ name, source })) return instrument(text, isModule, offset);
  } catch {
    // It may be TypeScript that was pasted into a .js tab.
  }
  try {
    const { code } = transform(text, { transforms: ['typescript'], disableESTransforms: true });
    return instrument(code, isModule, offset);
  } catch (cause) {
    const error = cause as SyntaxError & { loc?: { line: number } };
    if (DECORATOR.test(text.split('\n')[(error.loc?.line ?? 0) - 1] ?? ''))
      error.message = text.includes('@nestjs/') ? NEST : DECORATORS;
    throw error;
  }
}

const isFunction = ({ type }: AnyNode): boolean => type.includes('Function');
const isLoop = ({ type }: AnyNode): boolean => /^(?:For|While|DoWhile)/.test(type);
const isDirective = (node: AnyNode): boolean => 'directive' in node;
const isAwait = (node: AnyNode): boolean =>
  node.type === 'AwaitExpression' ||
  (node.type === 'ForOfStatement' && node.await) ||
  (node.type === 'VariableDeclaration' && node.kind.startsWith('await'));

/** The text that identifies a statement in the source of a compiled function. See `Meter.discard`. */
export const discardMarker = (position: number, id: number): string => `${METER}.discard(${position},${id},`;

const isCalled = (node: AnyNode, parent: AnyNode): boolean =>
  (parent.type === 'CallExpression' && parent.callee === node) ||
  (parent.type === 'TaggedTemplateExpression' && parent.tag === node);

const isCall = ({ type }: AnyNode): boolean => /^(?:Call|New|Chain)Expression$/.test(type);

/** Whether this is a call such as `items.forEach(…)`, which drops the promises that its callback returns. */
function isIteration(node: AnyNode): boolean {
  if (node.type === 'ChainExpression') return isIteration(node.expression);
  if (node.type !== 'CallExpression' || node.callee.type !== 'MemberExpression') return false;
  const { property } = node.callee;
  return property.type === 'Identifier' && ['forEach', 'map'].includes(property.name);
}

/** Removes the module syntax, and makes the code report to its `Meter`: loop iterations, calls, lines, awaits and unused results. */
function instrument(code: string, isModule: boolean, offset: number): CompiledProgram {
  const characters = code.split('');
  // Children are visited first, so a parent's text ends up around theirs.
  const wrap = ({ start, end }: AnyNode, before: string, after = ''): void => {
    characters[start] = before + characters[start];
    characters[end - 1] += after;
  };
  const replace = ({ start, end }: Pick<AnyNode, 'start' | 'end'>, text: string): void => {
    characters.fill('', start, end)[start] = text + code.slice(start, end).replaceAll(/./g, '');
  };
  const positionOf = (node: AnyNode): number => offset + node.loc!.start.line;
  const program = parseProgram(code);
  const links = readLinks(program);
  const getters = [...links.exports].map(([name, local]) => `${EXPORT}(${JSON.stringify(name)},()=>${local});`);
  let hasTopLevelAwait = false;
  let hasImportMeta = false;
  const pausingStatements = new Set<AnyNode | undefined>();
  fullAncestor(program, (node, _, ancestors) => {
    if (isAwait(node) && !ancestors.some(isFunction)) hasTopLevelAwait = true;
    if (node.type === 'ExportDefaultDeclaration') {
      const declaration = node.declaration as AnyNode;
      const variable = anonymousVariable(node);
      replace({ start: node.start, end: declaration.start }, ';');
      if (variable && declaration.type === 'FunctionDeclaration') {
        // It stays a declaration, so that it is hoisted. The tree has no position for its `(`, so the head is rewritten.
        const { start, params, body } = declaration;
        const head = `${declaration.async ? 'async ' : ''}function${declaration.generator ? '*' : ''} ${variable}`;
        replace({ start, end: (params[0] ?? body).start }, head + (params[0] ? '(' : '()'));
        getters.push(`({}).constructor.defineProperty(${variable},'name',{value:'default'});`);
      } else if (variable) wrap(declaration, `const{default:${variable}}={default:`, '};');
    } else if (node.type === 'ExportNamedDeclaration' || /^(?:Import|ExportAll)Declaration$/.test(node.type)) {
      replace({ start: node.start, end: ('declaration' in node && node.declaration?.start) || node.end }, ';');
    } else if (node.type === 'Identifier' && links.importedNames.has(node.name)) {
      // Imports are found through `with`, which would otherwise pass its object as `this`.
      if (isCalled(node, ancestors.at(-2)!)) wrap(node, '(0,', ')');
    } else if (node.type === 'SwitchCase' || node.type === 'StaticBlock') {
      // A statement that now begins with a bracket must not continue the one before it.
      for (const child of 'body' in node ? node.body : node.consequent) wrap(child, ';');
    } else if (node.type === 'AwaitExpression' || node.type === 'YieldExpression') {
      pausingStatements.add(ancestors.findLast((each) => isFunction(each) || each.type === 'ExpressionStatement'));
      if (node.type === 'AwaitExpression') wrap(node.argument, ` ${METER}.noteAwait(${positionOf(node)},`, ')');
    } else if (node.type === 'ExpressionStatement') {
      // Other code runs while a statement is paused, and its waits would be taken for the statement's own.
      if (!isCall(node.expression) || pausingStatements.has(node) || !ancestors.some(isFunction)) return;
      const marker = discardMarker(positionOf(node), node.start);
      wrap(node.expression, ` ${marker}${METER}.waits.length,`, `,${isIteration(node.expression)})`);
    } else if (node.type === 'MetaProperty' && node.meta.name === 'import') {
      hasImportMeta = true;
      replace(node, IMPORT_META);
    } else if (node.type === 'ImportExpression') {
      replace({ start: node.start, end: node.start + 'import'.length }, DYNAMIC_IMPORT);
    } else if (node.type === 'Identifier' && node.name === 'await' && isModule) {
      // Outside an async function, `await (x)` parses as a call.
      throw Object.assign(new SyntaxError(MISSING_ASYNC), { loc: node.loc!.start });
    } else if (node.type === 'CallExpression' && node.callee.type === 'MemberExpression') {
      const { property } = node.callee;
      if (!WATCHED_METHOD.test(code.slice(property.start, property.end))) return;
      // Brackets around the call would cut an optional chain short, so this adds an empty list of arguments.
      const start = node.arguments[0]?.start ?? node.end - 1;
      characters[start] = `...${METER}.noteCall(${positionOf(property)}),${characters[start]}`;
    } else if (node.type === 'Program' || node.type === 'BlockStatement') {
      const target = ancestors.some(isFunction) ? `${METER}.line` : `${METER}.line=${METER}.topLevelLine`;
      for (const child of node.body) if (!isDirective(child)) wrap(child, `;${target}=${positionOf(child)};`);
    } else if (isLoop(node) || isFunction(node)) {
      const { body } = node as { body: AnyNode };
      const step = `${METER}.step(${positionOf(node)})`;
      if (isLoop(node)) wrap(body, `{${step};`, '}');
      else if (body.type !== 'BlockStatement') wrap(body, `(${step},`, ')');
      else {
        const first = body.body.find((child) => !isDirective(child));
        if (first) wrap(first, `;${step};`);
      }
    }
  });
  const isStrict = isModule || program.body.some((node) => 'directive' in node && node.directive === 'use strict');
  return {
    ...links,
    prologue: (isStrict ? '"use strict";' : '') + getters.join(''),
    body: characters.join(''),
    isModule: isModule || hasTopLevelAwait || hasImportMeta,
    hasTopLevelAwait,
  };
}
