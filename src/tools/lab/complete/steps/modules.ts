import type { AnyNode } from 'acorn';
import { code } from '#lib/words.ts';
import { isTypeScript, matchTabs } from '#engine/runtime/index.ts';
import { importOf, moduleOf } from '#workbench/analysis/ast/imports.ts';
import { findExport } from '#workbench/analysis/ast/resolve.ts';
import { textOf, type Source } from '#workbench/analysis/ast/source.ts';
import { statementOf } from '#workbench/analysis/ast/tree.ts';
import { afterImports, commentOut, insertBlock, toLiteral, type Edit, type Step } from '../edits.ts';
import { findMissingNames } from '../names.ts';

/** Node's own modules are not replaced, whether or not the lab has them. */
const PROVIDED =
  /^(?:node:|(?:bullmq|ioredis|dotenv|assert|async_hooks|buffer|child_process|cluster|console|crypto|dns|events|fs|https?|module|net|os|path|perf_hooks|process|readline|stream|timers|tls|url|util|worker_threads|zlib)(?:\/|$))/;

/** The program has to be converted, and a stand-in for one of these would only make it look as if it worked. */
const OTHER_LIBRARY = /^(?:(?:bull|redis|bee-queue|agenda|kue)$|@nestjs\/|@redis\/|@taskforcesh\/)/;

export const usesOtherLibrary = ({ nodes }: Source): boolean =>
  nodes.some((node) => OTHER_LIBRARY.test(moduleOf(node) ?? ''));

/** Completion has stopped for a reason that the reader should be told. */
export class Refusal extends Error {}

/** The one other tab that exports all of the names. @throws {Refusal} if there are several */
function findProvider(source: Source, names: readonly string[]): Source | undefined {
  const tabs = source.tabs.filter((tab) => tab !== source && names.every((name) => findExport(tab, name)));
  if (tabs.length < 2) return tabs[0];
  const candidates = tabs.map(({ file }) => file.name).join(' or ');
  throw new Refusal(`${code(names[0]!)} could come from ${candidates}. Import it by the name of its tab.`);
}

/** Points an import at the tab that has its names. An alias or a folder can be called anything. */
function redirect(source: Source, statement: AnyNode, module: string): Edit | undefined {
  const names = [...source.topLevel.values()].flatMap(({ id }) =>
    statementOf(id) === statement ? (importOf(id)?.name ?? []) : [],
  );
  // Any tab may have a default export, so only its file name can identify it.
  const named = names.filter((name) => name !== 'default');
  const files = source.tabs.map(({ file }) => file);
  const namesakes = module.includes('/') ? matchTabs(`./${module}`, source.file, files) : [];
  const provider = named.length > 0 ? findProvider(source, named)?.file : undefined;
  const tab = provider ?? (named.length === 0 && namesakes.length === 1 ? namesakes[0] : undefined);
  if (!tab) return undefined;
  const text = textOf(statement).replace(/(['"])[^'"]*\1/, () => toLiteral(`./${tab.name}`));
  const additions = [`an import from ${tab.name} in place of ${code(module)}`];
  return { file: source.file.name, from: statement.start, to: statement.end, text, additions };
}

/** TypeScript drops an import whose names are only used as types. */
const isElided = (node: AnyNode, source: Source): boolean =>
  isTypeScript(source.file) &&
  node.type === 'ImportDeclaration' &&
  /\bfrom\s*['"]/.test(textOf(node)) &&
  node.specifiers.every(({ local }) => source.bindings.get(local)?.references.length === 0);

/** Comments out imports that no tab provides. That leaves their names undeclared, for the later steps to fill in. */
export const replaceMissingModules: Step = (tabs) =>
  tabs.flatMap((source) =>
    source.nodes.flatMap((node): Edit[] => {
      const module = moduleOf(node);
      if (module === undefined || PROVIDED.test(module) || isElided(node, source)) return [];
      const matches = matchTabs(
        module,
        source.file,
        tabs.map(({ file }) => file),
      ).map(({ name }) => name);
      if (matches.length > 1)
        throw new Refusal(`${code(module)} could mean ${matches.join(' or ')}. Use the tab's full name.`);
      if (matches.length === 1) return [];
      const statement = statementOf(node);
      const isAlone =
        statement.type === 'VariableDeclaration'
          ? statement.declarations.length === 1 && statement.declarations[0]?.init?.start === node.start
          : statement.start === node.start;
      if (!isAlone) return [];
      const reason = module.startsWith('.') ? 'no tab provides it' : 'the lab does not have it';
      return [
        redirect(source, statement, module) ??
          commentOut(source, statement, `Replaced, because ${reason}.`, [`a stand-in for ${code(module)}`]),
      ];
    }),
  );

/** Imports the undeclared names that another tab exports, so that they keep their real values. */
export const importFromTabs: Step = (tabs) =>
  tabs.flatMap((source) =>
    findMissingNames(source).flatMap(({ name, role }) => {
      const tab = role === 'import' ? undefined : findProvider(source, [name])?.file;
      if (!tab) return [];
      const path = toLiteral(`./${tab.name}`);
      const line = source.isCommonJs ? `const { ${name} } = require(${path});` : `import { ${name} } from ${path};`;
      return insertBlock(source, afterImports(source), line, [`an import of ${code(name)} from ${tab.name}`]);
    }),
  );
