import { parse, type AnyNode, type Identifier, type Program } from 'acorn';
import type { ProgramFile } from '#engine/runtime/index.ts';
import { findScopes, type Scopes } from './scopes.ts';
import { stripTypes, type StrippedSource } from './strip-types.ts';
import { linkTree } from './tree.ts';

/** A parsed tab. */
export interface Source extends Scopes {
  readonly file: ProgramFile;
  readonly program: Program;
  /** Every node, with parents before their children. */
  readonly nodes: readonly AnyNode[];
  readonly enums: StrippedSource['enums'];
  readonly isCommonJs: boolean;
  /** All the program's tabs, including this one. */
  tabs: readonly Source[];
}

const sources = new WeakMap<AnyNode, Source>();

export const sourceOf = (node: AnyNode): Source => sources.get(node)!;
export const textOf = (node: AnyNode): string => sourceOf(node).file.source.slice(node.start, node.end);

function parseCode(code: string): Program {
  // The lab accepts an import that is repeated, as it often is when several snippets are pasted together.
  const seen = new Set<string>();
  const withoutRepeats = code.replaceAll(/^import [^\n'"]* from ['"][^'"\n]+['"];?/gm, (line) =>
    seen.size === seen.add(line).size ? ' '.repeat(line.length) : line,
  );
  return parse(withoutRepeats, {
    ecmaVersion: 'latest',
    allowAwaitOutsideFunction: true,
    allowReturnOutsideFunction: true,
    allowImportExportEverywhere: true,
  });
}

function parseEitherLanguage(text: string): Pick<Source, 'program' | 'enums'> {
  try {
    // `new Queue<Data>('mail')` is also valid JavaScript, where it means two comparisons.
    if (!/\w<[^\n;()]+>\(/.test(text)) return { program: parseCode(text), enums: new Map() };
  } catch {
    // It may be TypeScript, whatever the tab is called.
  }
  const { code, enums } = stripTypes(text);
  return { program: parseCode(code), enums };
}

/** @throws {SyntaxError} */
export function parseSource(file: ProgramFile): Source {
  const { program, enums } = parseEitherLanguage(file.name.endsWith('.json') ? '' : file.source);
  const nodes = linkTree(program);
  const scopes = findScopes(nodes);
  const uses = (name: string): readonly Identifier[] => scopes.undeclared.get(name) ?? [];
  const isCommonJs =
    !program.body.some(({ type }) => /^(?:Import|Export)/.test(type)) &&
    (/\.c[jt]s$/.test(file.name) || ['require', 'module', 'exports'].some((name) => uses(name).length > 0));
  const source: Source = { file, program, nodes, enums, isCommonJs, tabs: [], ...scopes };
  for (const node of nodes) sources.set(node, source);
  return source;
}
