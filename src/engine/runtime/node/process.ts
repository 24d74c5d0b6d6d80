import { HALT } from '../meter.ts';
import type { VirtualProcess } from '../virtual-process.ts';

const NODE_VERSION = '26.0.0';
const SIGNALS: Readonly<Record<number, string>> = {
  1: 'SIGHUP',
  2: 'SIGINT',
  3: 'SIGQUIT',
  6: 'SIGABRT',
  9: 'SIGKILL',
  10: 'SIGUSR1',
  12: 'SIGUSR2',
  14: 'SIGALRM',
  15: 'SIGTERM',
};
/** In bytes. A browser cannot measure a simulated process, and a run must be repeatable. */
const NOMINAL_MEMORY = { rss: 64e6, heapTotal: 32e6, heapUsed: 16e6, external: 2e6, arrayBuffers: 1e5 };

export interface ProcessObject {
  readonly env: Record<string, string | undefined>;
}

/** The `process` global. */
export function createProcessObject(process: VirtualProcess): ProcessObject {
  const elapsed = (): number => process.readClock() - process.startedAt;
  const hrtime = ([seconds, nanoseconds]: [number, number] = [0, 0]): number[] => {
    const ms = elapsed() - seconds * 1000 - nanoseconds / 1e6;
    return [Math.floor(ms / 1000), (ms % 1000) * 1e6];
  };
  const createStream = (name: 'stdout' | 'stderr'): object => ({
    write(chunk: string | Uint8Array, ...rest: unknown[]) {
      process.write(name, typeof chunk === 'string' ? chunk : new TextDecoder().decode(chunk));
      const callback = rest.at(-1);
      if (typeof callback === 'function') process.nextTick(() => callback());
      return true;
    },
  });
  const memoryUsage = (): typeof NOMINAL_MEMORY => {
    process.addNotice(
      '`process.memoryUsage()` always returns the same figures, because the lab cannot measure memory.',
    );
    return { ...NOMINAL_MEMORY };
  };
  const env = { REDIS_HOST: '127.0.0.1', REDIS_PORT: '6379', REDIS_URL: 'redis://127.0.0.1:6379' };
  return Object.assign(process.emitter, {
    env: new Proxy(env, { set: (target, key, value) => Reflect.set(target, key, String(value)) }),
    argv: ['node', `/${process.name}`],
    execArgv: [],
    pid: process.pid,
    platform: 'linux',
    version: `v${NODE_VERSION}`,
    versions: { node: NODE_VERSION },
    stdout: createStream('stdout'),
    stderr: createStream('stderr'),
    cwd: () => '/',
    memoryUsage: Object.assign(memoryUsage, { rss: () => memoryUsage().rss }),
    uptime: () => elapsed() / 1000,
    hrtime: Object.assign(hrtime, { bigint: () => BigInt(elapsed()) * 1_000_000n }),
    nextTick: (callback: (...args: unknown[]) => void, ...args: unknown[]) => process.nextTick(() => callback(...args)),
    emitWarning: (warning: unknown) => process.write('stderr', `Warning: ${String(warning)}\n`),
    exit(code?: number) {
      process.exit(code);
      throw HALT;
    },
    kill(pid: number, signal: string | number = 'SIGTERM') {
      if (pid !== process.pid) throw new Error('In the lab, a process can only signal itself. Add a fault instead.');
      const name = typeof signal === 'number' ? SIGNALS[signal] : signal;
      if (signal !== 0) process.perform(() => process.signal(name ?? String(signal)));
      return true;
    },
  });
}
