import type { CompiledProgram } from '../compile.ts';
import type { Globals } from '../node/globals.ts';
import { blame, toPosition } from '../position.ts';
import type { ProgramFile } from '../run-spec.ts';
import { programUrl } from '../stack.ts';
import { compileTab, isAsyncTab } from './graph.ts';
import { resolveTab } from './resolve-tab.ts';

/** The variable through which a file loads each of its static imports, by index, before its first statement. */
export const LOAD = '$labLoad';

interface Scopes {
  readonly globals: Globals;
  /** A getter for each variable that the file imports. */
  readonly imports: object;
}

export interface LinkedProgram extends CompiledProgram {
  readonly isAsync: boolean;
  readonly bind: (this: Scopes) => (...locals: unknown[]) => () => Promise<void> | void;
}

const programs = new WeakMap<ProgramFile, LinkedProgram>();

/**
 * Turns a file into a function of its globals and locals.
 * @throws {SyntaxError} blamed on the line that caused it
 */
export function linkTab(file: ProgramFile, files: readonly ProgramFile[], locals: readonly string[]): LinkedProgram {
  try {
    const program = programs.get(file) ?? link(file, files, locals);
    programs.set(file, program);
    return program;
  } catch (error) {
    const { message, loc } = error as SyntaxError & { loc?: { line: number } };
    throw blame(new SyntaxError(message.replace(/ \(\d+:\d+\)$/, '')), toPosition(files, file, loc?.line ?? 0));
  }
}

function link(file: ProgramFile, files: readonly ProgramFile[], locals: readonly string[]): LinkedProgram {
  const program = compileTab(file, files);
  const isAsync = isAsyncTab(file, files);
  const imports = program.imports.map(({ specifier }, index) => {
    const tab = resolveTab(specifier, file, files);
    return `${tab && isAsyncTab(tab, files) ? 'await ' : ''}${LOAD}(${index});`;
  });
  const { importedNames } = program;
  // An import such as `URL` hides the local of the same name.
  const parameters = locals.map((name) => (importedNames.has(name) ? `$labHidden${name}` : name));
  const scopes = `with (this.globals) ${importedNames.size > 0 ? 'with (this.imports)' : ''}`;
  // The wrapper stays on the first line so that stack traces have the reader's line numbers.
  const wrapper = `(function () { ${scopes} return (${parameters.join()}) => ${isAsync ? 'async ' : ''}function () {`;
  const body = program.prologue + imports.join('') + program.body;
  // oxlint-disable-next-line no-eval -- running the reader's code is the purpose of the lab
  return { ...program, isAsync, bind: (0, eval)(`${wrapper}${body}\n} })\n//# sourceURL=${programUrl(file.name)}`) };
}
