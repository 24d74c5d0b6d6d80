import { format, inspect } from 'node-inspect-extracted';
import { hideInternalFrames, normaliseStacks } from '../stack.ts';
import type { VirtualProcess } from '../virtual-process.ts';
import { formatTable } from './console-table.ts';

/** Node's `console`, writing to a process's output. */
export function createConsole(process: VirtualProcess): object {
  let indent = '';
  const counts = new Map<string, number>();
  const startTimes = new Map<string, number>();
  const printTo =
    (stream: 'stdout' | 'stderr') =>
    (...args: unknown[]): void => {
      for (const value of args) normaliseStacks(value);
      process.write(stream, `${indent}${hideInternalFrames(format(...args)).replaceAll('\n', `\n${indent}`)}\n`);
    };
  const [log, error] = [printTo('stdout'), printTo('stderr')];
  const group = (...label: unknown[]): void => {
    if (label.length > 0) log(...label);
    indent += '  ';
  };
  const timeLog = (label = 'default', ...args: unknown[]): void => {
    const start = startTimes.get(label);
    if (start === undefined) error(`Warning: No such label '${label}'`);
    else log('%s: %s', label, formatElapsed(process.now - start), ...args);
  };
  return {
    log,
    info: log,
    debug: log,
    error,
    warn: error,
    trace: (...args: unknown[]) => error(`Trace: ${format(...args)}`),
    dir: (value: unknown, options?: object) => log(inspect(value, { customInspect: false, ...options })),
    table: (data: unknown, columns?: string[]) =>
      log(typeof data === 'object' && data ? formatTable(data, columns) : data),
    assert(condition: unknown, ...args: unknown[]) {
      if (!condition) error(args.length > 0 ? `Assertion failed: ${format(...args)}` : 'Assertion failed');
    },
    group,
    groupCollapsed: group,
    groupEnd: () => void (indent = indent.slice(2)),
    count(label = 'default') {
      counts.set(label, (counts.get(label) ?? 0) + 1);
      log(`${label}: ${counts.get(label)}`);
    },
    countReset: (label = 'default') => void counts.delete(label),
    time: (label = 'default') => void startTimes.set(label, process.now),
    timeLog,
    timeEnd(label = 'default') {
      timeLog(label);
      startTimes.delete(label);
    },
    // Node only clears a terminal.
    clear() {},
  };
}

function formatElapsed(ms: number): string {
  if (ms < 1000) return `${ms}ms`;
  if (ms < 60_000) return `${(ms / 1000).toFixed(3)}s`;
  const minutes = new Date(ms).toISOString().slice(14, 23);
  const hours = Math.floor(ms / 3_600_000);
  return hours > 0 ? `${hours}:${minutes} (h:mm:ss.mmm)` : `${minutes.replace(/^0/, '')} (m:ss.mmm)`;
}
