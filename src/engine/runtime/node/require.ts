import { Buffer } from './buffer.ts';
import { loadLibraries, type Libraries } from '../libraries.ts';
import { blameRefusedCommands } from '../refused-commands.ts';
import { explainUnsupported } from '../modules/unsupported.ts';
import type { VirtualProcess } from '../virtual-process.ts';
import { assert } from './assert.ts';
import { createCrypto } from './crypto.ts';
import { createDotenv } from './dotenv.ts';
import { events } from './events.ts';
import type { Globals } from './globals.ts';
import { path } from './path.ts';
import type { ProcessObject } from './process.ts';
import { createTimerPromises } from './timer-promises.ts';
import { util } from './util.ts';

const BULLMQ_SCRIPT = /^bullmq\/dist\/(?:cjs|esm)\/scripts(?:\/|$)/;

export type Require = (name: string) => unknown;

/** Node's built-in modules by name, without the `node:` prefix. */
export function createBuiltins(process: VirtualProcess, globals: Globals): Record<string, unknown> {
  const { setTimeout, setInterval, setImmediate, clearTimeout, clearInterval, clearImmediate } = globals;
  const timers = { setTimeout, setInterval, setImmediate, clearTimeout, clearInterval, clearImmediate };
  const promises = createTimerPromises(timers, () => process.now);
  return {
    assert,
    'assert/strict': assert.strict,
    buffer: { Buffer, constants: { MAX_STRING_LENGTH: 2 ** 29 - 24 } },
    console: globals.console,
    crypto: { ...createCrypto(process.machine.random), webcrypto: globals.crypto },
    events,
    os: { EOL: '\n', hostname: () => process.name, availableParallelism: () => 1 },
    path,
    'path/posix': path,
    perf_hooks: { performance: globals.performance },
    process: globals.process,
    timers: { ...timers, promises },
    'timers/promises': promises,
    url: { URL, URLSearchParams, fileURLToPath: (url: string) => decodeURIComponent(new URL(url).pathname) },
    util,
  };
}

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
