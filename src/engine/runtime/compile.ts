import type { AnyNode } from 'acorn';
import { fullAncestor } from 'acorn-walk';
import { transform } from 'sucrase';
import { CodeEdits } from './code-edits.ts';
import { createCounterAdder } from './counters.ts';
import { isTypeScript } from './language.ts';
import { readLinks, type Links } from './modules/read-links.ts';
import { createSyntaxRemover, isImportMeta } from './modules/remove-syntax.ts';
import { DECORATORS, NEST } from './modules/unsupported.ts';
import { MISSING_ASYNC, parseProgram } from './parse.ts';
import type { ProgramFile } from './run-spec.ts';
import { isFunction } from './syntax.ts';

const DECORATOR = /(?:^|[(,;{]|\bexport)\s*@[A-Za-z_$]/;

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
    if (!isTypeScript({ name, source })) return compileJavaScript(text, isModule, offset);
  } catch {
    // It may be TypeScript that was pasted into a .js tab.
  }
  try {
    const { code } = transform(text, { transforms: ['typescript'], disableESTransforms: true });
    return compileJavaScript(code, isModule, offset);
  } catch (cause) {
    const error = cause as SyntaxError & { loc?: { line: number } };
    if (DECORATOR.test(text.split('\n')[(error.loc?.line ?? 0) - 1] ?? ''))
      error.message = text.includes('@nestjs/') ? NEST : DECORATORS;
    throw error;
  }
}

const isAwait = (node: AnyNode): boolean =>
  node.type === 'AwaitExpression' ||
  (node.type === 'ForOfStatement' && node.await) ||
  (node.type === 'VariableDeclaration' && node.kind.startsWith('await'));

function compileJavaScript(code: string, isModule: boolean, offset: number): CompiledProgram {
  const program = parseProgram(code);
  const links = readLinks(program);
  const edits = new CodeEdits(code);
  const remover = createSyntaxRemover(edits, links);
  const addCounters = createCounterAdder(edits, offset);
  let hasTopLevelAwait = false;
  let hasImportMeta = false;
  // Both share one walk, because the edits of each can belong inside those of the other.
  fullAncestor(program, (node, _, ancestors) => {
    // Outside an async function, `await (x)` parses as a call.
    if (node.type === 'Identifier' && node.name === 'await' && isModule)
      throw Object.assign(new SyntaxError(MISSING_ASYNC), { loc: node.loc!.start });
    hasTopLevelAwait ||= isAwait(node) && !ancestors.some(isFunction);
    hasImportMeta ||= isImportMeta(node);
    remover.visit(node, ancestors);
    addCounters(node, ancestors);
  });
  const isStrict = isModule || program.body.some((node) => 'directive' in node && node.directive === 'use strict');
  return {
    ...links,
    prologue: (isStrict ? '"use strict";' : '') + remover.prologue.join(''),
    body: edits.toString(),
    isModule: isModule || hasTopLevelAwait || hasImportMeta,
    hasTopLevelAwait,
  };
}
