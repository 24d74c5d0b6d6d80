/**
 * Whose timer this is. `loop` is a worker's stalled check, lock renewal or watchdog, or a poll's timeout on the server.
 * `client` is any timer of ioredis. `other` belongs to BullMQ or the server, but is never postponed.
 */
export type TimerKind = 'loop' | 'client' | 'other';

const KINDS: readonly (readonly [RegExp, TimerKind])[] = [
  [/\/node_modules\/bullmq[^/]*\/dist\/\w+\/classes\/(?:worker|lock-manager|redis-queue-backend)\.js$/, 'loop'],
  [/\/node_modules\/bullmq[^/]*\/dist\//, 'other'],
  [/\/node_modules\/ioredis[^/]*\/built\//, 'client'],
];

/** Identifies the code that is calling the global `setTimeout`. Returns undefined for the application's own code. */
export function findTimerOrigin(): { readonly kind: TimerKind; readonly site: string } | undefined {
  const { file, line } = findCaller(setTimeout);
  const kind = KINDS.find(([pattern]) => pattern.test(file))?.[1];
  return kind && { kind, site: `${file}:${line}` };
}

/** Finds where a running function was called from. The path has forward slashes, and is empty if it is unknown. */
export function findCaller(callee: (...args: never[]) => unknown): { readonly file: string; readonly line: number } {
  const [caller] = readStack(callee, 1);
  return { file: caller?.getFileName?.()?.replaceAll('\\', '/') ?? '', line: caller?.getLineNumber?.() ?? 0 };
}

/** Returns up to `depth` callers of a running function, nearest first, including those that await it. */
export function readStack(callee: (...args: never[]) => unknown, depth: number): readonly NodeJS.CallSite[] {
  const { prepareStackTrace, stackTraceLimit } = Error;
  const trace: { stack?: NodeJS.CallSite[] } = {};
  // Raw frames are much cheaper than the runner's source-mapped text.
  Error.prepareStackTrace = (_, frames) => frames;
  Error.stackTraceLimit = depth;
  Error.captureStackTrace(trace, callee);
  const { stack } = trace;
  Object.assign(Error, { prepareStackTrace, stackTraceLimit });
  return Array.isArray(stack) ? stack : [];
}
