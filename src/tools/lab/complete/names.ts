import type { Identifier } from 'acorn';
import { textOf, type Source } from '#workbench/analysis/ast/source.ts';
import { keyOf, methodCallsOn, parentOf, statementOf } from '#workbench/analysis/ast/tree.ts';
import { isCommand, isRedisClass, isRedisClassName, isUsedAsClass, REDIS_COMMAND, startsBatch } from './redis.ts';

const words = (text: string): ReadonlySet<string> => new Set(text.trim().split(/\s+/));

/** Node's globals. The page's own are no guide, because a browser also has `Worker`, `name` and `event`. */
const GLOBALS = words(`
  undefined NaN Infinity globalThis global self arguments eval isFinite isNaN parseFloat parseInt decodeURI encodeURI
  decodeURIComponent encodeURIComponent escape unescape Object Function Boolean Symbol Number BigInt Math Date String
  RegExp Array Map Set WeakMap WeakSet WeakRef FinalizationRegistry ArrayBuffer SharedArrayBuffer DataView Atomics JSON
  Promise Proxy Reflect Intl Temporal Iterator WebAssembly Error AggregateError EvalError RangeError ReferenceError SyntaxError
  TypeError URIError SuppressedError DisposableStack AsyncDisposableStack Int8Array Uint8Array Uint8ClampedArray
  Int16Array Uint16Array Int32Array Uint32Array Float16Array Float32Array Float64Array BigInt64Array BigUint64Array
  console process Buffer require module exports __dirname __filename setTimeout setInterval setImmediate clearTimeout
  clearInterval clearImmediate queueMicrotask structuredClone performance crypto fetch navigator atob btoa URL Blob File
  URLSearchParams TextEncoder TextDecoder AbortController AbortSignal Event EventTarget CustomEvent DOMException Headers
  Request Response FormData WebSocket MessageChannel BroadcastChannel ReadableStream WritableStream TransformStream`);

/** A stand-in for one of these would hide that the code needs another version of BullMQ, or a compiler's helper. */
const UNAVAILABLE =
  /^(?:QueueScheduler|Bull|Queue3|(?:Queue|Worker|Job|FlowProducer|QueueEvents)Pro|__(?:generator|rest|assign|decorate|spreadArray))$/;

const EXPORTS: readonly (readonly [module: string, names: ReadonlySet<string>])[] = [
  [
    'bullmq',
    words(`Queue Worker QueueEvents QueueEventsProducer FlowProducer Job UnrecoverableError DelayedError RateLimitError
      WaitingChildrenError WaitingError MetricsTime`),
  ],
  ['node:crypto', words('randomUUID randomBytes randomInt createHash createHmac')],
  ['node:events', words('EventEmitter once')],
  ['node:util', words('promisify inspect')],
];

export interface KnownImport {
  readonly module: string;
  /** The exported name, or `default`. */
  readonly name: string;
}

export function findImport(name: string, uses: readonly Identifier[]): KnownImport | undefined {
  const [module] = EXPORTS.find(([, names]) => names.has(name)) ?? [];
  if (module) return { module, name };
  if (isRedisClassName(name) && uses.some(isUsedAsClass)) return { module: 'ioredis', name: 'default' };
  if (name === 'assert') return { module: 'node:assert', name: 'default' };
  if (name === 'path' && methodCallsOn(uses).some(({ method }) => /^(?:join|resolve|\w+name)$/.test(method))) {
    return { module: 'node:path', name: 'default' };
  }
  const isCalled = uses.every((use) => {
    const parent = parentOf(use);
    return parent?.type === 'CallExpression' && parent.callee === use;
  });
  const isSleep = isCalled && /^(?:sleep|delay|wait)$/.test(name);
  return isSleep ? { module: 'node:timers/promises', name: 'setTimeout' } : undefined;
}

const METHODS = {
  queue: words(`add addBulk upsertJobScheduler removeJobScheduler getJobScheduler getJobSchedulers getJob getJobs
    getJobCounts getJobCountByTypes getJobLogs getJobState getWaiting getActive getDelayed getCompleted getFailed
    getPrioritized getWaitingCount getActiveCount getDelayedCount getCompletedCount getFailedCount getCountsPerPriority
    getMetrics getMeta getWorkers drain obliterate clean retryJobs promoteJobs trimEvents setGlobalConcurrency
    getGlobalConcurrency setGlobalRateLimit getRateLimitTtl removeRateLimitKey removeDeduplicationKey
    getDeduplicationJobId exportPrometheusMetrics getRepeatableJobs removeRepeatable removeRepeatableByKey`),
  job: words(`updateProgress updateData changeDelay changePriority promote waitUntilFinished getChildrenValues
    getDependencies getDependenciesCount moveToDelayed moveToCompleted moveToFailed moveToWaitingChildren isCompleted
    isFailed removeChildDependency removeUnprocessedChildren`),
  worker: words('getNextJob cancelJob cancelAllJobs startStalledCheckTimer'),
  shared: words('on once off close pause resume isPaused disconnect waitUntilReady rateLimit remove count run'),
};

const REDIS_NAME = /redis|^(?:connection|conn|pub|sub|publisher|subscriber)$/i;

export type Role =
  | 'queue'
  | 'worker'
  | 'events'
  | 'flow'
  | 'job'
  | 'client'
  | 'batch'
  | 'connection'
  | 'import'
  | 'other';

function isConnectionOption(use: Identifier): boolean {
  const parent = parentOf(use);
  if (parent?.type === 'NewExpression') return isRedisClass(parent.callee) && !/ur[il]|port|host/i.test(use.name);
  if (parent?.type === 'SpreadElement') return /connection|redis/i.test(use.name);
  return parent?.type === 'Property' && keyOf(parent) === 'connection';
}

// Sets have `add` too, and many things have `clean`.
const isQueueMethod = (method: string): boolean => METHODS.queue.has(method) && !/^(?:add|clean)$/.test(method);

/** What an undeclared name stands for, judging by its methods and then by the name itself. */
export function roleOf(name: string, uses: readonly Identifier[]): Role {
  if (findImport(name, uses)) return 'import';
  const calls = methodCallsOn(uses);
  const methods = calls.map(({ method }) => method);
  const has = (kind: keyof typeof METHODS): boolean => methods.some((method) => METHODS[kind].has(method));
  const isBatchName = /^(?:pipe(?:line)?|multi|tx|transaction)$/.test(name);
  // Other databases have transactions with `get` and `set` too.
  const isBatchMethod = (method: string): boolean =>
    method === 'exec' || (name.startsWith('t') ? REDIS_COMMAND.test(method) : isCommand(method));
  const isSent = uses.some((use) => textOf(statementOf(use)).includes('.exec('));
  if (isBatchName && methods.length > 0 && (isSent || methods.some(isBatchMethod))) return 'batch';
  if (methods.some((method) => REDIS_COMMAND.test(method)) || calls.some(startsBatch)) return 'client';
  // A wrapper that hands out a client is not one itself.
  if (methods.some((method) => /^get(?:Instance|Client|Connection)$/.test(method))) return 'other';
  if (uses.some(isConnectionOption)) return methods.length > 0 ? 'client' : 'connection';
  const adds = calls.filter(({ method }) => method === 'add').map(({ call }) => call.arguments);
  const isFlow = adds.some(([first]) => first?.type === 'ObjectExpression' && /\bqueueName\b/.test(textOf(first)));
  if (isFlow || methods.includes('getFlow') || (/flow(?:Producer)?$/i.test(name) && has('queue'))) return 'flow';
  if (has('job')) return 'job';
  if (has('worker')) return 'worker';
  const isQueueName = /queue\w?$|^q$/i.test(name);
  if (methods.some(isQueueMethod) || adds.some((list) => list.length > 1 && /^['"`]/.test(textOf(list[0]!)))) {
    return 'queue';
  }
  if (has('queue') && /queue|^q$/i.test(name)) return 'queue';
  const isBullMqLike = methods.every((method) => METHODS.shared.has(method));
  const isAwaitedOn = uses.some((use) => /^[\w$.]+\.waitUntilFinished\(/.test(textOf(parentOf(use)!)));
  if (isBullMqLike && (/queueEvents$/i.test(name) || (isAwaitedOn && /events/i.test(name)))) return 'events';
  if (isBullMqLike && methods.length > 0 && /worker\w?$/i.test(name)) return 'worker';
  const isPassedToJob = uses.some((use) => /^Job\.\w+\(/.test(textOf(parentOf(use)!)));
  if (isBullMqLike && isQueueName && (methods.length > 0 || isPassedToJob)) return 'queue';
  const hasMembers = uses.some((use) => parentOf(use)?.type === 'MemberExpression');
  if (/^job$|[a-z]Job$/.test(name) && hasMembers && !methods.some((method) => /^(?:start|stop)$/.test(method))) {
    return 'job';
  }
  const isCommonCommand = methods.some((method) =>
    /^(?:get|set|del|multi|pipeline|publish|subscribe|eval)$/.test(method),
  );
  return (REDIS_NAME.test(name) && methods.length > 0) || (name === 'client' && isCommonCommand) ? 'client' : 'other';
}

export interface MissingName {
  readonly name: string;
  readonly uses: readonly Identifier[];
  readonly role: Role;
}

export function isAssigned(use: Identifier): boolean {
  const parent = parentOf(use);
  if (parent?.type === 'AssignmentExpression') return parent.left === use && parent.operator === '=';
  return (parent?.type === 'ForOfStatement' || parent?.type === 'ForInStatement') && parent.left === use;
}

/** The names that would throw a `ReferenceError`. */
export function findMissingNames(source: Source): MissingName[] {
  return [...source.undeclared].flatMap(([name, uses]) => {
    const parents = uses.map((use) => parentOf(use)!);
    const isOptional = parents.some((parent) => parent.type === 'UnaryExpression' && parent.operator === 'typeof');
    // A word on its own is still being typed, and a name that is only exported is a type.
    const isUnused = parents.every(({ type }) => type === 'ExpressionStatement' || type === 'ExportSpecifier');
    if (GLOBALS.has(name) || UNAVAILABLE.test(name) || isOptional || isUnused) return [];
    return { name, uses, role: uses.some(isAssigned) ? 'other' : roleOf(name, uses) };
  });
}
