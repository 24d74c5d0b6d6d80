import { parse, type AnyNode, type Program } from 'acorn';
import { fullAncestor } from 'acorn-walk';
import { transform, type Transform } from 'sucrase';
import { isTypeScript } from './language.ts';
import { IMPORT, readLinks, type Links, type StaticImport } from './modules/read-links.ts';
import { DECORATORS, NEST } from './modules/unsupported.ts';
import type { ProgramFile } from './run-spec.ts';

/** The variables through which compiled code reaches its `Meter`, `import.meta` and `import()`. */
export const METER = '$labMeter';
export const IMPORT_META = '$labMeta';
export const DYNAMIC_IMPORT = '$labDynamicImport';

/** Stands for the reader's own uses of the word `require` while Sucrase adds its calls. */
const OWN_REQUIRE = 'labOwnRequire_';
const DECORATOR = /(?:^|[(,;{]|\bexport)\s*@[A-Za-z_$]/;
/** The run records which calls of these methods were reached, so that a note can point to one that was not. */
const WATCHED_METHOD = /^['"]?(?:add|addBulk|upsertJobScheduler|create|run)['"]?$/;
const MISSING_ASYNC =
  'await is only valid in async functions and at the top level of a module. Add async to the function that contains it.';

/** The prologue, each import's code and the body make up a function, with the same line numbers as the source. */
export interface CompiledProgram extends Pick<Links, 'specifiers' | 'exportNames'> {
  readonly prologue: string;
  readonly imports: readonly (Omit<StaticImport, 'statements'> & { readonly code: string })[];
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
  const compileWith = (...transforms: Transform[]): CompiledProgram => {
    const code = toCommonJs(text, transforms);
    return instrument(isModule ? code : code.replace('"use strict";', ''), isModule, offset);
  };
  try {
    if (!isTypeScript({ name, source })) return compileWith('imports');
  } catch {
    // It may be TypeScript that was pasted into a .js tab.
  }
  try {
    return compileWith('typescript', 'imports');
  } catch (cause) {
    const error = cause as SyntaxError & { loc?: { line: number } };
    if (DECORATOR.test(text.split('\n')[(error.loc?.line ?? 0) - 1] ?? ''))
      error.message = text.includes('@nestjs/') ? NEST : DECORATORS;
    throw error;
  }
}

function toCommonJs(source: string, transforms: Transform[]): string {
  // TypeScript's `import x = require('x')` is an import, and Sucrase has to recognise it.
  const masked = source.replaceAll(/\bimport\s+(?:type\s+)?[\w$]+\s*=\s*require\b|\brequire\b/g, (match) =>
    match === 'require' ? OWN_REQUIRE : match,
  );
  const { code } = transform(masked, { transforms, disableESTransforms: true, preserveDynamicImport: true });
  return code.replaceAll(/\brequire(?=\()/g, () => IMPORT).replaceAll(OWN_REQUIRE, 'require');
}

function parseProgram(code: string): Program {
  try {
    return parse(code, {
      ecmaVersion: 'latest',
      locations: true,
      preserveParens: true,
      allowAwaitOutsideFunction: true,
      allowReturnOutsideFunction: true,
      allowImportExportEverywhere: true,
    });
  } catch (cause) {
    const error = cause as SyntaxError & { pos: number };
    const rest = code.slice(error.pos);
    if (/^await\b/.test(rest) || /\bawait$/.test(code.slice(0, error.pos).trimEnd())) error.message = MISSING_ASYNC;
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

const isCall = ({ type }: AnyNode): boolean => /^(?:Call|New|Chain)Expression$/.test(type);

/** Whether this is a call such as `items.forEach(…)`, which drops the promises that its callback returns. */
function isIteration(node: AnyNode): boolean {
  if (node.type === 'ChainExpression') return isIteration(node.expression);
  if (node.type !== 'CallExpression' || node.callee.type !== 'MemberExpression') return false;
  const { property } = node.callee;
  return property.type === 'Identifier' && ['forEach', 'map'].includes(property.name);
}

/** Makes the code report to its `Meter`: loop iterations, calls, lines, awaits and unused results. */
function instrument(code: string, isModule: boolean, offset: number): CompiledProgram {
  const characters = code.split('');
  // Children are visited first, so a parent's text ends up around theirs.
  const wrap = ({ start, end }: AnyNode, before: string, after = ''): void => {
    characters[start] = before + characters[start];
    characters[end - 1] += after;
  };
  const replace = ({ start, end }: Pick<AnyNode, 'start' | 'end'>, text: string): void => {
    characters.fill('', start, end)[start] = text;
  };
  const quote = (nodes: readonly AnyNode[]): string => nodes.map(({ start, end }) => code.slice(start, end)).join('');
  const positionOf = (node: AnyNode): number => offset + node.loc!.start.line;
  const program = parseProgram(code);
  const { imports, specifiers, exportNames, earlyExports } = readLinks(program, code);
  // Sucrase leaves imports where they are, but they must be ready before the first statement.
  for (const { statements } of imports) for (const statement of statements) replace(statement, ';');
  let hasTopLevelAwait = false;
  let hasImportMeta = false;
  const pausingStatements = new Set<AnyNode | undefined>();
  fullAncestor(program, (node, _, ancestors) => {
    if (isAwait(node) && !ancestors.some(isFunction)) hasTopLevelAwait = true;
    if (node.type === 'AwaitExpression' || node.type === 'YieldExpression') {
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
      if (!WATCHED_METHOD.test(quote([property]))) return;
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
  const isStrict = program.body.some((node) => 'directive' in node && node.directive === 'use strict');
  return {
    prologue: (isStrict ? '"use strict";' : '') + quote(earlyExports),
    imports: imports.map(({ statements, ...rest }) => ({ ...rest, code: quote(statements) })),
    body: characters.join(''),
    specifiers,
    exportNames: isModule ? exportNames : undefined,
    isModule: isModule || hasTopLevelAwait || hasImportMeta,
    hasTopLevelAwait,
  };
}
