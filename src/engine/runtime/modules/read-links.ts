/** Reads a file's imports and exports from its syntax tree. */
import type { AnyNode, ExportDefaultDeclaration, Identifier, Literal, Program } from 'acorn';
import { full } from 'acorn-walk';
import { namesIn } from '../syntax.ts';

/** A variable that follows another module's export. */
export interface Binding {
  readonly local: string;
  /** Undefined for the whole namespace. */
  readonly imported: string | undefined;
  /** Whether the code reads it. A name that is unused, or only exported again, may be a type. */
  readonly isUsed: boolean;
}

/** An `import`, or an `export … from`. */
export interface StaticImport {
  readonly specifier: string;
  readonly line: number;
  readonly bindings: readonly Binding[];
  /** Whether it is an `export * from`. */
  readonly exportsAll: boolean;
}

export interface Links {
  readonly imports: readonly StaticImport[];
  /** The variables that the imports define. */
  readonly importedNames: ReadonlySet<string>;
  /** Every specifier that is written out, including those of `require()` and `import()`. */
  readonly specifiers: readonly string[];
  /** The variable behind each exported name. If a name is exported twice, the last one wins. */
  readonly exports: ReadonlyMap<string, string>;
  /** Whether the code mentions `exports` or `module.exports`, whose names are only known when it runs. */
  readonly hasCommonJsExports: boolean;
}

const isNamed = (node: AnyNode, name: string): boolean => node.type === 'Identifier' && node.name === name;
const nameOf = (node: Identifier | Literal): string => (node.type === 'Identifier' ? node.name : String(node.value));

function readString(node: AnyNode | undefined): string | undefined {
  if (node?.type === 'TemplateLiteral' && node.expressions.length === 0) return node.quasis[0]?.value.raw;
  return node?.type === 'Literal' && typeof node.value === 'string' ? node.value : undefined;
}

/** The variables that a statement declares. */
function listDeclared(node: AnyNode | null | undefined): string[] {
  const hasName = node?.type === 'FunctionDeclaration' || node?.type === 'ClassDeclaration';
  const declarations = node?.type === 'VariableDeclaration' ? node.declarations : hasName ? [node] : [];
  return declarations.flatMap(({ id }) => namesIn(id)).map(({ name }) => name);
}

/** The variable for a default export that has no name of its own. A tab of pasted files can have several. */
export const anonymousVariable = ({ declaration, start }: ExportDefaultDeclaration): string | undefined =>
  listDeclared(declaration as AnyNode).length === 0 ? `$labDefault${start}` : undefined;

export function readLinks(program: Program): Links {
  const nodes: AnyNode[] = [];
  full(program, (node) => void nodes.push(node));
  const used = new Set(nodes.flatMap((node) => (node.type === 'Identifier' ? node.name : [])));
  const imports: StaticImport[] = [];
  const specifiers: (string | undefined)[] = [];
  const exports = new Map<string, string>();
  let hasCommonJsExports = used.has('exports');

  function addImport(source: Literal, { loc }: AnyNode, bindings: Binding[], exportsAll = false): void {
    imports.push({ specifier: nameOf(source), line: loc!.start.line, bindings, exportsAll });
    specifiers.push(nameOf(source));
  }

  /** `export … from` imports the name into a variable that the code can't see. */
  function exportAgain(exported: Identifier | Literal, imported?: string): Binding {
    const local = `$labExport${exported.start}`;
    exports.set(nameOf(exported), local);
    return { local, imported, isUsed: false };
  }

  for (const node of nodes) {
    if (node.type === 'ImportDeclaration') {
      const bindings = node.specifiers.map((specifier): Binding => {
        const unnamed = specifier.type === 'ImportDefaultSpecifier' ? 'default' : undefined;
        const imported = specifier.type === 'ImportSpecifier' ? nameOf(specifier.imported) : unnamed;
        return { local: specifier.local.name, imported, isUsed: used.has(specifier.local.name) };
      });
      addImport(node.source, node, bindings);
    } else if (node.type === 'ExportAllDeclaration') {
      addImport(node.source, node, node.exported ? [exportAgain(node.exported)] : [], !node.exported);
    } else if (node.type === 'ExportNamedDeclaration' && node.source) {
      const bindings = node.specifiers.map(({ exported, local }) => exportAgain(exported, nameOf(local)));
      addImport(node.source, node, bindings);
    } else if (node.type === 'ExportNamedDeclaration') {
      for (const name of listDeclared(node.declaration)) exports.set(name, name);
      for (const { exported, local } of node.specifiers) exports.set(nameOf(exported), nameOf(local));
    } else if (node.type === 'ExportDefaultDeclaration')
      exports.set('default', anonymousVariable(node) ?? listDeclared(node.declaration as AnyNode)[0]!);
    else if (node.type === 'ImportExpression') specifiers.push(readString(node.source));
    else if (node.type === 'CallExpression' && isNamed(node.callee, 'require'))
      specifiers.push(readString(node.arguments[0]));
    else if (node.type === 'MemberExpression')
      hasCommonJsExports ||= isNamed(node.object, 'module') && isNamed(node.property, 'exports');
  }
  const importedNames = new Set(imports.flatMap(({ bindings }) => bindings.map(({ local }) => local)));
  return {
    imports,
    importedNames,
    specifiers: specifiers.filter((each) => each !== undefined),
    exports,
    hasCommonJsExports,
  };
}
