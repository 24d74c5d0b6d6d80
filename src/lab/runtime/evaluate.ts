import { compile, IMPORT_META, METER } from './compile.ts';
import { createGlobals, STANDARD_GLOBALS, type Globals } from './node/globals.ts';
import { createRequire, type Require } from './node/require.ts';
import type { ProgramFile } from './run-spec.ts';
import { programUrl } from './stack.ts';
import type { VirtualProcess } from './virtual-process.ts';

export interface EvaluateOptions {
  readonly globals?: Globals;
  readonly require?: Require;
  /** False if the file is imported instead of run. Defaults to true. */
  readonly isMain?: boolean;
}

interface LinkedProgram {
  readonly isModule: boolean;
  readonly link: (this: Globals) => (...locals: unknown[]) => () => Promise<void>;
}

/** A file that starts many times is compiled once. */
const programs = new WeakMap<ProgramFile, LinkedProgram>();

/** Compiles a process's file and starts its top level. The exports are complete once `isEvaluating` is false again. */
export function evaluateProgram(process: VirtualProcess, options: EvaluateOptions = {}): { exports: object } {
  const { meter, machine, name } = process;
  const { globals = createGlobals(process), require = createRequire(process, globals), isMain = true } = options;
  const module = { exports: {} };
  const filename = `/${name}`;
  const locals = {
    // Lookups through `with` are slow, so the names that tight loops use are bound directly.
    ...STANDARD_GLOBALS,
    Math: globals.Math,
    Date: globals.Date,
    [METER]: meter,
    [IMPORT_META]: { url: `file://${filename}`, filename, dirname: '/', main: isMain },
    require: Object.assign(require, { main: isMain ? module : undefined }),
    module,
    exports: module.exports,
    __filename: filename,
    __dirname: '/',
  };
  let program: LinkedProgram;
  try {
    program = programs.get(machine.file) ?? linkProgram(machine.file, Object.keys(locals));
    programs.set(machine.file, program);
  } catch (error) {
    const { message, loc } = error as SyntaxError & { loc?: { line: number } };
    process.handleException(new SyntaxError(message.replace(/ \(\d+:\d+\)$/, '')), loc?.line);
    return module;
  }
  const main = program.link.call(globals)(...Object.values(locals));
  const start = async (): Promise<void> => {
    process.isEvaluating = true;
    try {
      meter.step(1);
      await main();
    } catch (error) {
      process.handleException(error, meter.topLevelLine);
    }
    process.isEvaluating = false;
  };
  // Node evaluates an ES module in a microtask, which puts its promise callbacks ahead of process.nextTick.
  void (program.isModule ? Promise.resolve().then(start) : start());
  return module;
}

function linkProgram(file: ProgramFile, locals: readonly string[]): LinkedProgram {
  const { body, isModule } = compile(file);
  // The wrapper stays on the first line so that stack traces have the reader's line numbers.
  const wrapper = `(function () { with (this) return (${locals.join()}) => async function () {`;
  // oxlint-disable-next-line no-eval -- running the reader's code is the purpose of the lab
  return { isModule, link: (0, eval)(`${wrapper}${body}\n} })\n//# sourceURL=${programUrl(file.name)}`) };
}
