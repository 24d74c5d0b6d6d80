import type { VirtualProcess } from '../virtual-process.ts';
import { assert } from './assert.ts';
import { Buffer } from './buffer.ts';
import { createCrypto } from './crypto.ts';
import { events } from './events.ts';
import type { Globals } from './globals.ts';
import { path } from './path.ts';
import { createTimerPromises } from './timer-promises.ts';
import { util } from './util.ts';

/** Programs often halve this or subtract one, and the result must still be a valid concurrency. */
const CPUS = 4;

const describeCpu = (): object => ({
  model: 'Virtual CPU',
  speed: 0,
  times: { user: 0, nice: 0, sys: 0, idle: 0, irq: 0 },
});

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
    crypto: { ...createCrypto(process.machine.random, timers), webcrypto: globals.crypto },
    events,
    os: {
      EOL: '\n',
      hostname: () => process.name,
      availableParallelism: () => CPUS,
      cpus: () => Array.from({ length: CPUS }, describeCpu),
    },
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
