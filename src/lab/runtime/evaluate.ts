import { compile, IMPORT_META, METER, type CompiledProgram } from './compile.ts';
import { createGlobals, STANDARD_GLOBALS } from './node/globals.ts';
import { createRequire } from './node/require.ts';
import { programUrl } from './stack.ts';
import type { VirtualProcess } from './virtual-process.ts';

/** Compiles a process's file and starts its top level. */
export function evaluateProgram(process: VirtualProcess): void {
  const { meter, name } = process;
  let program: CompiledProgram;
  try {
    program = compile(process.machine.file);
  } catch (error) {
    const { message, loc } = error as SyntaxError & { loc?: { line: number } };
    process.handleException(new SyntaxError(message.replace(/ \(\d+:\d+\)$/, '')), loc?.line);
    return;
  }
  const globals = createGlobals(process);
  const module = { exports: {} };
  const filename = `/${name}`;
  const locals = {
    // Lookups through `with` are slow, so the names that tight loops use are bound directly.
    ...STANDARD_GLOBALS,
    Math: globals.Math,
    Date: globals.Date,
    [METER]: meter,
    [IMPORT_META]: { url: `file://${filename}`, filename, dirname: '/', main: true },
    require: Object.assign(createRequire(process, globals), { main: module }),
    module,
    exports: module.exports,
    __filename: filename,
    __dirname: '/',
  };
  // The wrapper stays on the first line so that stack traces have the reader's line numbers.
  const wrapper = `(function () { with (this) return (${Object.keys(locals).join()}) => async function () {`;
  // oxlint-disable-next-line no-eval -- running the reader's code is the purpose of the lab
  const link = (0, eval)(`${wrapper}${program.body}\n} })\n//# sourceURL=${programUrl(name)}`);
  const main: () => Promise<void> = link.call(globals)(...Object.values(locals));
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
}
