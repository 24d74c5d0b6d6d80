import { parser } from '@lezer/javascript';
import { isEnvFile, resolveTab, type ProgramFile } from '#engine/runtime/index.ts';

const REQUIRE = "import { createRequire } from 'node:module';\nconst require = createRequire(import.meta.url);\n";
const BEFORE_SPECIFIER = /\b(?:from|import|(?:import|require)\s*\()\s*$/;

interface Syntax {
  readonly extension: string;
  readonly needsRequire: boolean;
  /** Where each imported path is, without its quotes. */
  readonly specifiers: readonly { readonly from: number; readonly to: number }[];
}

/**
 * The lab accepts any mix of module systems under any name. Node needs the extension to say which one is used.
 * @param files the program's tabs. Imports of them are changed to the names that their downloads get.
 */
export function toNodeFile(file: ProgramFile, files: readonly ProgramFile[] = []): ProgramFile {
  if (isData(file)) return { name: toNodeName(file), source: file.source };
  const { needsRequire, specifiers } = readSyntax(file);
  let { source } = file;
  for (const { from, to } of specifiers.toReversed()) {
    const tab = resolveTab(source.slice(from, to), file, files);
    if (tab) source = `${source.slice(0, from)}./${toNodeName(tab)}${source.slice(to)}`;
  }
  return { name: toNodeName(file), source: needsRequire ? source.replace(/^(#!.*\n)?/, `$1${REQUIRE}`) : source };
}

const isData = (file: ProgramFile): boolean => isEnvFile(file) || file.name.endsWith('.json');

function toNodeName(file: ProgramFile): string {
  // A download cannot have a folder.
  const name = file.name.replaceAll('/', '_');
  return isData(file) ? name : `${name.replace(/\.[cm]?[jt]s$/, '')}.${readSyntax(file).extension}`;
}

function readSyntax({ name, source }: ProgramFile): Syntax {
  const used = new Set<string>();
  const specifiers: { from: number; to: number }[] = [];
  let depth = 0;
  parser
    .configure({ dialect: 'ts' })
    .parse(source)
    .iterate({
      enter({ name: kind, node, from, to }) {
        if (node.getChild('ParamList')) depth++;
        if (/^(ImportDeclaration|ExportDeclaration|ImportMeta)$/.test(kind) || (kind === 'await' && depth === 0))
          used.add('module');
        if (kind.startsWith('Type')) used.add('types');
        if (kind === 'VariableName' && source.slice(from, to) === 'require') used.add('require');
        if (kind === 'VariableDefinition' && source.slice(from, to) === 'require') used.add('own require');
        if (kind === 'String' && BEFORE_SPECIFIER.test(source.slice(Math.max(0, from - 100), from)))
          specifiers.push({ from: from + 1, to: to - 1 });
      },
      leave({ node }) {
        if (node.getChild('ParamList')) depth--;
      },
    });
  return {
    extension: (used.has('module') ? 'm' : 'c') + (used.has('types') || /\.[cm]?ts$/.test(name) ? 'ts' : 'js'),
    needsRequire: used.has('module') && used.has('require') && !used.has('own require'),
    specifiers,
  };
}
