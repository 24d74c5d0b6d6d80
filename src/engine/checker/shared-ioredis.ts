import {
  createBuiltins,
  loadLibraries,
  type Globals,
  type Libraries,
  type VirtualProcess,
} from '#engine/runtime/execution.ts';

interface Owner {
  readonly process: VirtualProcess;
  readonly globals: Globals;
}

const SCHEDULERS = ['Timeout', 'Interval', 'Immediate'].flatMap((kind) => [`set${kind}`, `clear${kind}`]);

let owner: Owner;
let ioredis: Libraries['ioredis'] | undefined;

/** Call it before each turn of a process. The timers and sockets that ioredis creates then belong to that process. */
export function lendIoredis(to: Owner): void {
  owner = to;
}

/** One copy for all processes, because a search starts thousands and loading a copy takes longer than a trial. */
export function getIoredis(): Libraries['ioredis'] {
  if (ioredis) return ioredis;
  const globals = {
    ...owner.globals,
    ...forward([...SCHEDULERS, 'queueMicrotask'], () => owner.globals),
    process: { ...(owner.globals.process as object), ...forward(['nextTick'], () => owner.globals.process as object) },
  };
  ioredis = loadLibraries(() => owner.process, globals, createBuiltins(owner.process, globals)).ioredis;
  return ioredis;
}

function forward(names: readonly string[], getTarget: () => object): object {
  return Object.fromEntries(
    names.map((name) => [name, (...args: unknown[]) => Reflect.get(getTarget(), name)(...args)]),
  );
}
