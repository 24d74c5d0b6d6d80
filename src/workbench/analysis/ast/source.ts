import { parse, type AnyNode, type ImportDeclaration, type Options, type Program } from 'acorn';
import { group } from 'd3-array';
import { isEnvFile, isTypeScript, type ProgramFile } from '#engine/runtime/index.ts';
import { memoise } from './memoise.ts';
import { OPTIONS, StrictParser } from './parser.ts';
import { findScopes, type Binding, type Scopes } from './scopes.ts';
import { TolerantParser } from './tolerant-parser.ts';
import { linkTree, nameOf } from './tree.ts';
import { isTypeImport, readEnums } from './typescript.ts';

export interface Import {
  readonly module: string;
  /** `default` for a whole module too. */
  readonly name: string;
}

/** A parsed tab. Its tree has no types, but its positions are those of the reader's text. */
export interface Source extends Scopes {
  readonly file: ProgramFile;
  readonly program: Program;
  /** Every node, with parents before their children. */
  readonly nodes: readonly AnyNode[];
  readonly enums: ReadonlyMap<string, string | number>;
  /** By their local names. They have no bindings, because they do not exist when the program runs. */
  readonly typeImports: ReadonlyMap<string, Import>;
  readonly isCommonJs: boolean;
  /** All the program's tabs, including this one. */
  tabs: readonly Source[];
}

interface ParseOptions extends Pick<Options, 'onToken'> {
  /** Whether to read as much as possible of code that has syntax errors. */
  readonly isTolerant?: boolean;
}

const sources = new WeakMap<AnyNode, Source>();

export const sourceOf = (node: AnyNode): Source => sources.get(node)!;
export const textOf = (node: AnyNode): string => sourceOf(node).file.source.slice(node.start, node.end);
export const bindingOf = (node: AnyNode): Binding | undefined => sourceOf(node).bindings.get(node);

export const nodesWithin = (outer: AnyNode): AnyNode[] =>
  sourceOf(outer).nodes.filter(({ start, end }) => start >= outer.start && end <= outer.end);

const nodesByType = memoise(({ nodes }: Source) => group(nodes, ({ type }) => type));

export const nodesOfType = <Type extends AnyNode['type']>(source: Source, type: Type): (AnyNode & { type: Type })[] =>
  (nodesByType(source).get(type) ?? []) as (AnyNode & { type: Type })[];

function parseProgram(file: ProgramFile, { isTolerant, onToken }: ParseOptions): Program {
  const text = file.name.endsWith('.json') || isEnvFile(file) ? '' : file.source;
  try {
    // `f(a < b, c > (d))` has a different meaning in each language. The editor does not say which one it holds.
    if (file.name && !isTypeScript(file)) return parse(text, OPTIONS);
  } catch {
    // It may be TypeScript that was pasted into a .js tab.
  }
  try {
    return new StrictParser(text, onToken).parse();
  } catch (error) {
    if (!isTolerant) throw error;
    return new TolerantParser(text, onToken).parse();
  }
}

function readTypeImports(declaration: ImportDeclaration): [string, Import][] {
  const module = String(declaration.source.value);
  return declaration.specifiers
    .filter((specifier) => isTypeImport(declaration) || isTypeImport(specifier))
    .map((specifier) => {
      const name = specifier.type === 'ImportSpecifier' ? nameOf(specifier.imported)! : 'default';
      return [specifier.local.name, { module, name }];
    });
}

/** @throws {SyntaxError} unless it is tolerant */
export function parseSource(file: ProgramFile, options: ParseOptions = {}): Source {
  const program = parseProgram(file, options);
  const imports = program.body.filter((statement) => statement.type === 'ImportDeclaration');
  const typeImports = new Map(imports.flatMap(readTypeImports));
  const nodes = linkTree(program);
  const scopes = findScopes(nodes);
  const isCommonJs =
    !program.body.some(({ type }) => /^(?:Import|Export)/.test(type)) &&
    (/\.c[jt]s$/.test(file.name) || ['require', 'module', 'exports'].some((name) => scopes.undeclared.has(name)));
  const enums = readEnums(nodes);
  const source: Source = { file, program, nodes, enums, typeImports, isCommonJs, tabs: [], ...scopes };
  for (const node of nodes) sources.set(node, source);
  return source;
}
