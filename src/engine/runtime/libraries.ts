import source from 'virtual:lab-libraries';
import type { Meter } from './meter.ts';
import { watchForMistakes } from './mistakes.ts';
import { createScriptHash } from './node/crypto.ts';
import type { Globals } from './node/globals.ts';
import { Socket, type SocketOptions } from './node/socket.ts';
import { observeCalls } from './observe-calls.ts';
import { watchForUnawaitedWork } from './unawaited-work.ts';
import type { VirtualProcess } from './virtual-process.ts';

export interface Libraries {
  readonly bullmq: typeof import('bullmq');
  readonly ioredis: typeof import('ioredis');
  readonly scripts: object;
}

/** Compiled once and called once per process. */
let factory: Function | undefined;

/**
 * Evaluates a copy of bullmq and ioredis that sees only these globals.
 * @param getProcess the process that owns new sockets and is charged for commands
 */
export function loadLibraries(
  getProcess: () => VirtualProcess,
  globals: Globals,
  builtins: Record<string, unknown>,
): Libraries {
  const modules = createLibraryModules(getProcess, builtins);
  const module = { exports: {} as Libraries };
  const scope = {
    ...globals,
    module,
    require(name: string): unknown {
      const found = modules[name.replace(/^node:|\/$/g, '')];
      if (!found) throw new Error(`${name} is not available in the lab.`);
      return found;
    },
  };
  factory ??= new Function(
    `{${Object.keys(scope).join()}}`,
    `(() => {'use strict';${source}\n})()\n//# sourceURL=libraries.js`,
  );
  factory(scope);
  const { bullmq, ioredis, scripts } = module.exports;

  // The server would see these too late: a loop that never awaits can fill the memory before anything is sent.
  const count: Meter['count'] = (limit, amount) => getProcess().meter.count(limit, amount);
  observeCalls(bullmq.Queue.prototype, 'add', () => count('jobs'));
  observeCalls(bullmq.Queue.prototype, 'addBulk', ([jobs]) => count('jobs', Array.isArray(jobs) ? jobs.length : 0));
  observeCalls(bullmq.FlowProducer.prototype, 'add', () => count('jobs'));
  observeCalls(ioredis.Redis.prototype, 'connect', () => count('connections'));
  observeCalls(ioredis.Redis.prototype, 'sendCommand', () => count('commandsPerTurn'));
  // A worker's own loop does not use this method, so a call is never idle polling.
  observeCalls(bullmq.Worker.prototype, 'getNextJob', () => getProcess().world.idle?.interrupt());
  watchForUnawaitedWork(bullmq.Worker.prototype, getProcess());
  watchForMistakes(module.exports, getProcess);
  getProcess().world.workers?.watch(bullmq.Worker.prototype, getProcess);
  // A copy has no __esModule flag, so a default import works as it does in Node.
  return { bullmq: { ...bullmq }, ioredis, scripts };
}

function refuseProcessorFile(): never {
  throw new Error('The lab cannot run a processor from a file. Pass a function to the Worker instead.');
}

/** What the libraries can import: a program's built-in modules, and others with too little in them to offer to programs. */
export function createLibraryModules(
  getProcess: () => VirtualProcess,
  builtins: Record<string, unknown>,
): Record<string, unknown> {
  const connect = (options: SocketOptions): Socket => new Socket(getProcess(), options);
  return {
    ...builtins,
    crypto: { ...(builtins.crypto as object), createHash: createScriptHash },
    // Treating every host as an IP address avoids DNS lookups.
    net: { createConnection: connect, isIP: () => 4 },
    tls: { connect },
    fs: { existsSync: refuseProcessorFile },
    path: { extname: refuseProcessorFile },
    dns: {},
    child_process: {},
    worker_threads: {},
    // BullMQ's PostgreSQL backend is left out of the bundle.
    './postgres': {},
  };
}
