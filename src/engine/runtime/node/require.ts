import { loadLibraries, type Libraries } from '../libraries.ts';
import { blameRefusedCommands } from '../refused-commands.ts';
import { explainUnsupported } from '../modules/unsupported.ts';
import type { VirtualProcess } from '../virtual-process.ts';
import { createBuiltins } from './builtins.ts';
import { createDotenv } from './dotenv.ts';
import type { Globals } from './globals.ts';
import type { ProcessObject } from './process.ts';

const BULLMQ_SCRIPT = /^bullmq\/dist\/(?:cjs|esm)\/scripts(?:\/|$)/;

export type Require = (name: string) => unknown;

/** Only the libraries' timers can be skipped as polling. */
function watchTimers({ pid, world: { idle } }: VirtualProcess, globals: Globals): Globals {
  const { setTimeout } = globals;
  if (!idle) return globals;
  return {
    ...globals,
    setTimeout: (...args) => idle.watch(`process ${pid}`, () => setTimeout(...args)),
  };
}

/** Loads the packages and built-in modules that a program can import. The module loader adds tabs and `node:module`. */
export function createRequire(process: VirtualProcess, globals: Globals): Require {
  const builtins = createBuiltins(process, globals);
  const dotenv = createDotenv(process.world.spec.files, (globals.process as ProcessObject).env);
  let libraries: Libraries | undefined;

  function load(): Libraries {
    const loaded = loadLibraries(() => process, watchTimers(process, globals), builtins);
    // The checker's shared copy goes without this, because it records its own lines, and only for the trial it shows.
    blameRefusedCommands(loaded.ioredis, process);
    return loaded;
  }

  function importModule(name: string): unknown {
    const builtin = name.replace(/^node:/, '');
    if (Object.hasOwn(builtins, builtin)) return builtins[builtin];
    const library = BULLMQ_SCRIPT.test(name)
      ? 'scripts'
      : (['bullmq', 'ioredis'] as const).find((known) => known === name);
    if (library) return (libraries ??= load())[library];
    if (name === 'lab:supervisor') return process.world.supervise?.(process);
    if (name === 'dotenv') return dotenv;
    if (/^dotenv\/config(?:\.js)?$/.test(name)) {
      dotenv.config();
      return {};
    }
    const builtinNames = [...Object.keys(builtins), 'module'].toSorted().map((known) => `node:${known}`);
    const available = ['bullmq', 'ioredis', 'dotenv', ...builtinNames].join(', ');
    const message = explainUnsupported(name) ?? `Cannot import '${name}' in the lab. Available modules: ${available}.`;
    throw Object.assign(new Error(message), { code: 'MODULE_NOT_FOUND' });
  }
  return importModule;
}
