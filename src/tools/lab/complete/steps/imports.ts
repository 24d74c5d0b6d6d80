import type { AnyNode } from 'acorn';
import { code, list } from '#lib/words.ts';
import { moduleOf } from '#workbench/analysis/ast/imports.ts';
import type { Source } from '#workbench/analysis/ast/source.ts';
import { after, afterImports, insertBlock, type Edit, type Step } from '../edits.ts';
import { findImport, findMissingNames } from '../names.ts';

/** The last name between the braces of an import from a module, if the file starts with one. */
function findLastSpecifier(source: Source, module: string): AnyNode | undefined {
  const end = afterImports(source);
  for (const node of source.nodes) {
    if (node.end > end) continue;
    if (node.type === 'ImportDeclaration' && moduleOf(node) === module) {
      const last = node.specifiers.at(-1);
      if (last?.type === 'ImportSpecifier') return last;
    } else if (node.type === 'VariableDeclarator' && moduleOf(node.init) === module) {
      const last = node.id.type === 'ObjectPattern' ? node.id.properties.at(-1) : undefined;
      if (last?.type === 'Property') return last;
    }
  }
  return undefined;
}

function importInto(source: Source): Edit[] {
  const wanted = findMissingNames(source).flatMap(({ name: local, uses, role }) => {
    const known = role === 'import' && findImport(local, uses);
    return known ? { ...known, local } : [];
  });
  if (wanted.length === 0) return [];
  const { isCommonJs, file } = source;
  const additions = [
    `${wanted.length === 1 ? 'an import' : 'imports'} of ${list(wanted.map(({ local }) => code(local)))}`,
  ];
  const edits: Edit[] = [];
  const lines: string[] = [];
  const addLine = (names: string, module: string): number =>
    lines.push(isCommonJs ? `const ${names} = require('${module}');` : `import ${names} from '${module}';`);
  for (const module of new Set(wanted.map((item) => item.module))) {
    const named: string[] = [];
    for (const { name, local } of wanted.filter((item) => item.module === module)) {
      if (name === 'default') addLine(local, module);
      else named.push(name === local ? name : `${name}${isCommonJs ? ':' : ' as'} ${local}`);
    }
    if (named.length === 0) continue;
    const last = findLastSpecifier(source, module);
    if (last) edits.push({ file: file.name, from: last.end, text: `, ${named.join(', ')}`, additions });
    else addLine(`{ ${named.join(', ')} }`, module);
  }
  if (lines.length === 0) return edits;
  const position = afterImports(source);
  const block = insertBlock(source, position, lines.join('\n'), additions);
  const followsImports = position !== after(source, undefined);
  return [...edits, followsImports ? { ...block, text: block.text.slice(1) } : block];
}

export const addImports: Step = (tabs) => tabs.flatMap(importInto);
