import { Buffer } from './buffer.ts';
import { loadLibraries, type Libraries } from '../libraries.ts';
import type { VirtualProcess } from '../virtual-process.ts';
import { assert } from './assert.ts';
import { events } from './events.ts';
import type { Globals } from './globals.ts';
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
    crypto: globals.crypto,
    events,
    os: { EOL: '\n', hostname: () => process.name, availableParallelism: () => 1 },
    perf_hooks: { performance: globals.performance },
    process: globals.process,
    timers: { ...timers, promises },
    'timers/promises': promises,
    url: { URL, URLSearchParams, fileURLToPath: (url: string) => decodeURIComponent(new URL(url).pathname) },
    util,
  };
}

/** The `require` of a reader's program. Imports are compiled to it. */
export function createRequire(process: VirtualProcess, globals: Globals): Require {
  const builtins: Record<string, unknown> = {
    ...createBuiltins(process, globals),
    module: { createRequire: () => importModule },
  };
  let libraries: Libraries | undefined;

  function importModule(name: string): unknown {
    const builtin = name.replace(/^node:/, '');
    if (Object.hasOwn(builtins, builtin)) return builtins[builtin];
    const library = BULLMQ_SCRIPT.test(name)
      ? 'scripts'
      : (['bullmq', 'ioredis'] as const).find((known) => known === name);
    if (library) return (libraries ??= loadLibraries(() => process, globals, builtins))[library];
    const available = ['bullmq', 'ioredis', ...Object.keys(builtins).map((known) => `node:${known}`)].join(', ');
    const hint = name.startsWith('.') ? ' Each file is a separate process.' : '';
    throw Object.assign(new Error(`Cannot import '${name}' in the lab.${hint} Available modules: ${available}.`), {
      code: 'MODULE_NOT_FOUND',
    });
  }
  return importModule;
}
