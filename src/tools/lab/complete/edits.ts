import type { AnyNode } from 'acorn';
import { moduleOf } from '#workbench/analysis/ast/imports.ts';
import { constantOf, isAvailableAt, isExportPlaceholder } from '#workbench/analysis/ast/resolve.ts';
import { sourceOf, textOf, type Source } from '#workbench/analysis/ast/source.ts';
import { parentOf, statementOf } from '#workbench/analysis/ast/tree.ts';

export interface Edit {
  /** The tab's name. A tab is created if there is none. */
  readonly file: string;
  readonly from: number;
  /** Defaults to `from`, which makes the edit an insertion. */
  readonly to?: number;
  readonly text: string;
  /** What to tell the reader, as phrases such as "a connection". */
  readonly additions: readonly string[];
  /** The names that it declares without having seen their real values. */
  readonly guesses?: readonly string[];
}

/** Finds one kind of gap. Its code may use names that a later step declares. */
export type Step = (tabs: readonly Source[]) => Edit[];

/** Insertions at the same position keep their order. */
export function applyEdits(text: string, edits: readonly Edit[]): string {
  let result = '';
  let position = 0;
  for (const { from, to = from, text: inserted } of edits.toSorted((a, b) => a.from - b.from)) {
    result += text.slice(position, from) + inserted;
    position = Math.max(position, to);
  }
  return result + text.slice(position);
}

export function toLiteral(value: string | number): string {
  const json = JSON.stringify(value);
  return typeof value === 'number' || /['"]/.test(value) ? json : `'${json.slice(1, -1)}'`;
}

/** Code for the value of an expression at another position, or undefined if it cannot be known there. */
export function copyValue(node: AnyNode, source: Source, position: number): string | undefined {
  if (isAvailableAt(node, source, position)) return textOf(node);
  const constant = constantOf(node);
  return constant === undefined ? undefined : toLiteral(constant);
}

/** Gives code the quotes and semicolons that the file uses. */
export function restyle(code: string, { nodes, program, file: { source: text } }: Source): string {
  const firstString = nodes.find((node) => node.type === 'Literal' && typeof node.value === 'string');
  const statements = program.body.filter(({ type }) => /^(?:Expression|Variable|Import)/.test(type));
  const omitsSemicolons =
    statements.length > 1 && statements.every(({ start, end }) => text[end - 1] !== ';' && /\w/.test(text[start]!));
  const quoted =
    firstString && text[firstString.start] === '"'
      ? code.replaceAll(/\/\/.*|`[^`]*`|"(?:[^"\\]|\\.)*"|'((?:[^'\\]|\\.)*)'/g, (match, inner?: string) =>
          inner === undefined || inner.includes('"') ? match : `"${inner}"`,
        )
      : code;
  return omitsSemicolons ? quoted.replaceAll(/;$/gm, '') : quoted;
}

/** Inserts statements with a blank line on either side. @param position from one of the functions below */
export function insertBlock(source: Source, position: number, code: string, additions: readonly string[]): Edit {
  const { name, source: text } = source.file;
  const block = restyle(code, source);
  const gap = /^\s*$|^\r?\n\r?\n/.test(text.slice(position)) ? '' : '\n';
  const isFirst = position === 0;
  return { file: name, from: position, text: isFirst ? `${block}\n\n` : `\n\n${block}${gap}`, additions };
}

/** Turns a top-level statement into a comment that ends with the reason. */
export function commentOut(source: Source, statement: AnyNode, reason: string, additions: readonly string[]): Edit {
  const lineBreak = /^[ \t]*(?:\/\/|\r?\n|$)/.test(source.file.source.slice(statement.end)) ? '' : '\n';
  const text = `${textOf(statement).replaceAll(/^/gm, '// ')} // ${reason}${lineBreak}`;
  return { file: source.file.name, from: statement.start, to: statement.end, text, additions };
}

/** The position after a statement and any comment on its last line. */
export function after(source: Source, statement: AnyNode | undefined): number {
  const text = source.file.source;
  if (!statement) return /^#!.*/.exec(text)?.[0].length ?? 0;
  return statement.end + (/^[ \t]*\/\/.*/.exec(text.slice(statement.end))?.[0].length ?? 0);
}

/** The position before the first top-level statement that contains one of the nodes, or else the end of the file. */
export function before(source: Source, nodes: readonly AnyNode[]): number {
  if (nodes.length === 0) return source.file.source.trimEnd().length;
  const start = Math.min(...nodes.map((node) => statementOf(node).start));
  const previous = source.program.body.findLast(({ end }) => end <= start);
  return Math.max(after(source, previous), Math.min(afterImports(source), start));
}

/** What `tsc` writes above the imports: its helpers, and the exports that exist from the start. */
function isCompilerPreamble(statement: AnyNode): boolean {
  const text = textOf(statement);
  const exported = /^exports\.[\w$]+ = ([\w$]+);$/.exec(text)?.[1];
  const id = sourceOf(statement).topLevel.get(exported ?? '')?.id;
  if (id) return parentOf(id)?.type === 'FunctionDeclaration';
  return (
    /^(?:var __\w+ = \(this &&|Object\.defineProperty\(exports, .__esModule)/.test(text) ||
    isExportPlaceholder(statement)
  );
}

function isPreamble(statement: AnyNode): boolean {
  if (isCompilerPreamble(statement)) return true;
  if (statement.type === 'VariableDeclaration') return statement.declarations.every(({ init }) => moduleOf(init));
  if (statement.type !== 'ExpressionStatement') return statement.type === 'ImportDeclaration';
  return statement.directive !== undefined || /^(?:require\(|dotenv[._])/.test(textOf(statement));
}

export function afterImports(source: Source): number {
  const { body } = source.program;
  const index = body.findIndex((statement) => !isPreamble(statement));
  const position = after(source, index === -1 ? body.at(-1) : body[index - 1]);
  // Stand-ins belong below the imports that they replace.
  const gap = source.file.source.slice(position, body[index]?.start);
  return position + (/^[^]*\/\/ Replaced, because .*/.exec(gap)?.[0].length ?? 0);
}

/** A name that the file neither declares at its top level nor uses. It is added to `taken`. */
export function claimName(source: Source, wanted: string, taken = new Set<string>()): string {
  let name = wanted;
  for (let n = 2; source.topLevel.has(name) || source.undeclared.has(name) || taken.has(name); n++) name = wanted + n;
  taken.add(name);
  return name;
}

/** A statement that waits, whatever the file has imported as `setTimeout` or `sleep`. */
export function waitFor(source: Source, ms: number): string {
  const timer = source.topLevel.has('setTimeout') ? 'globalThis.setTimeout' : 'setTimeout';
  return `await new Promise((resolve) => ${timer}(resolve, ${ms}));`;
}
