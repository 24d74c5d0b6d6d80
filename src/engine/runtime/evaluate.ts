import { ModuleLoader, type Instance } from './modules/loader.ts';
import { createGlobals, type Globals } from './node/globals.ts';
import { createRequire, type Require } from './node/require.ts';
import type { VirtualProcess } from './virtual-process.ts';

export interface EvaluateOptions {
  readonly globals?: Globals;
  /** Loads packages and built-in modules. */
  readonly require?: Require;
  /** False if the file is imported instead of run. Defaults to true. */
  readonly isMain?: boolean;
}

/** Compiles a process's file and starts its top level. The exports are complete once `isEvaluating` is false again. */
export function evaluateProgram(process: VirtualProcess, options: EvaluateOptions = {}): { exports: object } {
  const { meter, machine } = process;
  const { globals = createGlobals(process), require = createRequire(process, globals), isMain = true } = options;
  const loader = new ModuleLoader(process, globals, require, isMain ? machine.file : undefined);
  let instance: Instance;
  try {
    instance = loader.open(machine.file);
  } catch (error) {
    process.handleException(error);
    return { exports: {} };
  }
  const start = async (): Promise<void> => {
    process.isEvaluating = true;
    try {
      await loader.start(instance);
    } catch (error) {
      process.handleException(error, meter.topLevelLine);
    }
    process.isEvaluating = false;
  };
  // Node evaluates an ES module in a microtask, which puts its promise callbacks ahead of process.nextTick.
  void (instance.program.isModule ? Promise.resolve().then(start) : start());
  return instance.module;
}
