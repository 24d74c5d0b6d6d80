/** Reads a file's imports and exports from the CommonJS that Sucrase turns them into. */
import type { AnyNode, Program } from 'acorn';
import { fullAncestor } from 'acorn-walk';

/** What compiled imports call, so that a program can declare its own `require`. */
export const IMPORT = '$labImport';

export interface StaticImport {
  readonly specifier: string;
  readonly line: number;
  /** The statements that bind its names. */
  readonly statements: AnyNode[];
  /** The exports that the file uses. */
  readonly names: Set<string>;
}

export interface Links {
  readonly imports: readonly StaticImport[];
  /** Every specifier that is written out, including those of `require()` and `import()`. */
  readonly specifiers: readonly string[];
  /** Undefined if they are only known when the file runs. */
  readonly exportNames: ReadonlySet<string> | undefined;
  /** Exports that exist before the file starts to run, which matters in an import cycle. */
  readonly earlyExports: readonly AnyNode[];
}

const IMPORT_STATEMENT = /^(?:var ([\w$]+) = )?\$labImport\('(.*)'\);$/;
const BINDING = /^(?:var [\w$]+ = _interopRequire|_createNamedExportFrom|_createStarExport)\w*\(([\w$]+)/;

const isNamed = (node: AnyNode, name: string): boolean => node.type === 'Identifier' && node.name === name;

function readString(node: AnyNode | undefined): string | undefined {
  if (node?.type === 'TemplateLiteral' && node.expressions.length === 0) return node.quasis[0]?.value.raw;
  return node?.type === 'Literal' && typeof node.value === 'string' ? node.value : undefined;
}

export function readLinks(program: Program, code: string): Links {
  const imports: StaticImport[] = [];
  const importsByVariable = new Map<string | undefined, StaticImport>();
  const earlyExports: AnyNode[] = [];
  const functions = new Set(program.body.flatMap((node) => (node.type === 'FunctionDeclaration' ? node.id.name : [])));
  for (const node of program.body) {
    const text = code.slice(node.start, node.end);
    const [, variable, specifier] = IMPORT_STATEMENT.exec(text) ?? [];
    if (specifier !== undefined) {
      const found = { specifier, line: node.loc!.start.line, statements: [node], names: new Set<string>() };
      imports.push(found);
      if (variable) importsByVariable.set(variable, found);
    }
    const bound = importsByVariable.get(BINDING.exec(text)?.[1]);
    bound?.statements.push(node);
    if (text.includes('_interopRequireDefault')) bound?.names.add('default');
    const exported = /^exports\.[\w$]+ = ([\w$]+);$/.exec(text)?.[1];
    if (functions.has(exported ?? '') || text.startsWith('Object.defineProperty(exports, "__esModule"'))
      earlyExports.push(node);
  }

  const specifiers: (string | undefined)[] = [];
  const exportNames = new Set<string>();
  let hasUnknownExports = false;
  fullAncestor(program, (node, _, ancestors) => {
    if (node.type === 'ImportExpression') specifiers.push(readString(node.source));
    else if (node.type === 'CallExpression' && node.callee.type === 'Identifier') {
      const { name } = node.callee;
      if (name === 'require' || name === IMPORT) specifiers.push(readString(node.arguments[0]));
      else if (name === '_createNamedExportFrom') exportNames.add(readString(node.arguments[1]) ?? '');
      else if (name === '_createStarExport') hasUnknownExports = true;
    } else if (node.type === 'MemberExpression' && node.object.type === 'Identifier') {
      if (node.property.type !== 'Identifier') return;
      if (node.object.name === 'exports') exportNames.add(node.property.name);
      else if (node.object.name === 'module' && isNamed(node.property, 'exports')) hasUnknownExports = true;
      // A name that is only exported again may be a type.
      else if (ancestors.at(-2)?.type !== 'AssignmentExpression')
        importsByVariable.get(node.object.name)?.names.add(node.property.name);
    }
  });
  return {
    imports,
    specifiers: specifiers.filter((specifier) => specifier !== undefined),
    exportNames: hasUnknownExports ? undefined : exportNames,
    earlyExports,
  };
}
