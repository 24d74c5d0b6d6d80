/** Which tabs import which. */
import { compile, type CompiledProgram } from '../compile.ts';
import { isEnvFile } from '../node/dotenv.ts';
import { toPosition } from '../position.ts';
import type { ProgramFile } from '../run-spec.ts';
import { resolveTab } from './resolve-tab.ts';

type Files = readonly ProgramFile[];

/** A file that starts many times is compiled once. */
const programs = new WeakMap<ProgramFile, CompiledProgram>();

/** @throws like {@link compile} */
export function compileTab(file: ProgramFile, files: Files): CompiledProgram {
  const program = programs.get(file) ?? compile(file, toPosition(files, file, 0));
  programs.set(file, program);
  return program;
}

function tryCompile(file: ProgramFile, files: Files): CompiledProgram | undefined {
  try {
    return compileTab(file, files);
  } catch {
    // The error is reported when the file runs.
    return undefined;
  }
}

/** A file and every tab that it leads to. */
function findReachable(
  start: ProgramFile,
  files: Files,
  getSpecifiers: (program: CompiledProgram) => readonly string[],
): Set<ProgramFile> {
  const reached = new Set([start]);
  for (const file of reached) {
    const program = tryCompile(file, files);
    for (const specifier of program ? getSpecifiers(program) : [])
      reached.add(resolveTab(specifier, file, files) ?? file);
  }
  return reached;
}

/** The tabs that start as processes: those that no other tab imports. A cycle that nothing imports starts at its first tab. */
export function findEntries(files: Files): Files {
  const code = files.filter((file) => !isEnvFile(file));
  if (code.length === 1) return code;
  const reachable = code.map((file) => findReachable(file, files, ({ specifiers }) => specifiers));
  return code.filter((file, i) =>
    code.every((other, j) => !reachable[j]!.has(file) || (i <= j && reachable[i]!.has(other))),
  );
}

/** Whether a tab's exports are those of an ES module. A tab can also use `import` with `module.exports`. */
export const hasNamespace = ({ isModule, imports, exports, hasCommonJsExports }: CompiledProgram): boolean =>
  exports.size > 0 || imports.some(({ exportsAll }) => exportsAll) || (isModule && !hasCommonJsExports);

/** Whether a tab is known, before it runs, to have no export of this name. */
export function lacksExport(file: ProgramFile, files: Files, name: string): boolean {
  const passedOn = ({ imports }: CompiledProgram): string[] =>
    imports.flatMap(({ specifier, exportsAll }) => (exportsAll && name !== 'default' ? specifier : []));
  return [...findReachable(file, files, passedOn)].every((tab) => {
    const program = tryCompile(tab, files);
    if (!program || !hasNamespace(program) || program.hasCommonJsExports || program.exports.has(name)) return false;
    return passedOn(program).every((specifier) => resolveTab(specifier, tab, files));
  });
}

/** Whether a tab, or one that it imports, has a top-level `await`. */
export function isAsyncTab(file: ProgramFile, files: Files): boolean {
  const reached = findReachable(file, files, ({ imports }) => imports.map(({ specifier }) => specifier));
  return [...reached].some((tab) => tryCompile(tab, files)?.hasTopLevelAwait);
}
