import { parser } from '@lezer/javascript';
import type { ProgramFile } from '../runtime/run-spec.ts';

const REQUIRE = "import { createRequire } from 'node:module';\nconst require = createRequire(import.meta.url);\n";

/** The lab accepts any mix of module systems under any name. Node needs the extension to say which one is used. */
export function toNodeFile({ name, source }: ProgramFile): ProgramFile {
  const used = new Set<string>();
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
      },
      leave({ node }) {
        if (node.getChild('ParamList')) depth--;
      },
    });
  const extension = (used.has('module') ? 'm' : 'c') + (used.has('types') || /\.[cm]?ts$/.test(name) ? 'ts' : 'js');
  const needsRequire = used.has('module') && used.has('require') && !used.has('own require');
  return {
    name: `${name.replace(/\.[cm]?[jt]s$/, '')}.${extension}`,
    source: needsRequire ? source.replace(/^(#!.*\n)?/, `$1${REQUIRE}`) : source,
  };
}
