import { code } from '#lib/words.ts';
import { moduleOf } from '#workbench/analysis/ast/imports.ts';
import { findTab } from '#workbench/analysis/ast/resolve.ts';
import type { Source } from '#workbench/analysis/ast/source.ts';
import { statementOf } from '#workbench/analysis/ast/tree.ts';
import { commentOut, type Edit, type Step } from '../edits.ts';

/** Node's own modules are not replaced, whether or not the lab has them. */
const PROVIDED =
  /^(?:node:|(?:bullmq|ioredis|dotenv|assert|async_hooks|buffer|child_process|cluster|console|crypto|dns|events|fs|https?|module|net|os|path|perf_hooks|process|readline|stream|timers|tls|url|util|worker_threads|zlib)(?:\/|$))/;

/** The program has to be converted, and a stand-in for one of these would only make it look as if it worked. */
const OTHER_LIBRARY = /^(?:(?:bull|redis|bee-queue|agenda|kue)$|@nestjs\/|@redis\/|@taskforcesh\/)/;

export const usesOtherLibrary = ({ nodes }: Source): boolean =>
  nodes.some((node) => OTHER_LIBRARY.test(moduleOf(node) ?? ''));

/** Comments out imports that nothing provides. That leaves their names undeclared, for the later steps to fill in. */
export const replaceMissingModules: Step = (tabs) =>
  tabs.flatMap((source) =>
    source.nodes.flatMap((node): Edit[] => {
      const module = moduleOf(node);
      if (module === undefined || PROVIDED.test(module) || findTab(source, module)) return [];
      const statement = statementOf(node);
      const isAlone =
        statement.type === 'VariableDeclaration'
          ? statement.declarations.length === 1 && statement.declarations[0]?.init?.start === node.start
          : statement.start === node.start;
      if (!isAlone) return [];
      const reason = module.startsWith('.') ? 'no tab provides it' : 'the lab does not have it';
      return [commentOut(source, statement, `Replaced, because ${reason}.`, [`a stand-in for ${code(module)}`])];
    }),
  );
