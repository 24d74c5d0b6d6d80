/** Reads undocumented state from Node's sockets, requests and handles. `real-io.test.ts` fails if Node changes it. */
/* oxlint-disable no-underscore-dangle -- Node's names */
import { AsyncResource, asyncWrapProviders } from 'node:async_hooks';
import { ChildProcess } from 'node:child_process';
import type { ClientRequest, IncomingMessage } from 'node:http';
import type { Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import { spy } from './spy.ts';
import { beginWait, endWait, hasActiveJob, hasWait, type Wait } from './waits.ts';

interface SocketInternals {
  readonly _handle?: object | null;
  readonly _httpMessage?: (ClientRequest & { readonly res?: IncomingMessage | null }) | null;
  readonly _isStdio?: boolean;
  readonly _parent?: Socket | null;
  readonly _secureEstablished?: boolean;
  readonly server?: object | null;
}

const internals = process as unknown as Record<'_getActiveRequests' | '_getActiveHandles', () => object[]>;
const inside = (socket: object): SocketInternals => socket;

/** False for a closed or mocked socket, and for this process's own standard streams. */
export const isRealSocket = (socket: Socket): boolean => Boolean(inside(socket)._handle) && !inside(socket)._isStdio;
export const isServerSide = (socket: Socket): boolean => Boolean(inside(socket).server);
export const httpRequestOn = (socket: Socket): SocketInternals['_httpMessage'] => inside(socket)._httpMessage;
export const isHttp2 = (socket: Socket): boolean => Boolean(readSymbol(socket, 'kBoundSession'));
/** The plain socket that was upgraded to this TLS socket, if any. */
export const socketUnder = (socket: Socket): Socket | undefined => inside(socket)._parent ?? undefined;
/** The child processes that are running and have not been unreferenced. */
export const findChildren = (): ChildProcess[] =>
  internals._getActiveHandles().filter((handle) => handle instanceof ChildProcess);
export const hasTimerEnded = (timer: object): boolean => (timer as { _destroyed: boolean })._destroyed;

const REQUESTS: readonly (readonly [RegExp, string])[] = [
  [/^(?:FS|File)/, 'a file operation'],
  [/^Get(?:Addr|Name)Info/, 'a DNS lookup'],
  [/Connect/, 'a socket to connect'],
  [/Write/, 'a write to a socket'],
];
let activeRequests = new Set<object>();

/** Vitest asks another process for the code of each module. */
const areModulesLoaded = (): boolean => !Reflect.get(globalThis, '__vitest_worker__')?.resolvingModules?.size;

/** Updates the waits for libuv's requests and Vitest's. */
export function pollRequests(): void {
  if (!areModulesLoaded() && !hasWait('import')) beginWait('import', { what: 'import()', isOver: areModulesLoaded });
  activeRequests = new Set(internals._getActiveRequests());
  for (const request of activeRequests) {
    const what = REQUESTS.find(([pattern]) => pattern.test(request.constructor.name))?.[1];
    if (what && !hasWait(request)) beginWait(request, { what, isOver: () => !activeRequests.has(request) });
  }
}

/** The key of the callback through which a socket with the `onread` option delivers its data. */
export const findOnReadKey = (socket: Socket): symbol | undefined =>
  readSymbol(socket, 'kBufferCb') ? findSymbol(socket, 'kBufferCb') : undefined;

const findSymbol = (target: object, name: string): symbol | undefined =>
  Object.getOwnPropertySymbols(target).find(({ description }) => description === name);

function readSymbol(target: object, name: string): unknown {
  const key = findSymbol(target, name);
  return key && Reflect.get(target, key);
}

/** The public object that a native handle belongs to. */
const ownerOf = (handle: object): Duplex | undefined => readSymbol(handle, 'owner_symbol') as Duplex | undefined;
const isClosed = (handle: object): boolean => ownerOf(handle)?.destroyed ?? true;

/** Watches a new resource from `async_hooks`. A wait whose key is `id` is ended by the resource's next callback. */
export function watchResource(id: number, type: string, resource: object): void {
  if (type === 'ZLIB') {
    spy(resource, 'write', (_self, _args, proceed) => {
      beginWait(id, { what: 'zlib', isOver: () => isClosed(resource) });
      return proceed();
    });
  } else if (type.endsWith('REQUEST') && 'run' in resource) {
    spy(resource, 'run', (_self, _args, proceed) => {
      // Synchronous work returns its result in an array. Web Crypto returns a promise.
      const result = proceed() as unknown[] | Promise<unknown> | undefined;
      if (Array.isArray(result)) return result;
      beginWait(id, { what: 'crypto', isOver: () => false });
      const end = (): void => endWait(id);
      result?.then(end, end);
      return result;
    });
  } else if (type === 'FSREQCALLBACK' && 'run' in resource) {
    // `readFile` and `writeFile` run as jobs in the thread pool, which are not listed among the active requests.
    spy(resource, 'run', (_self, _args, proceed) => {
      // A job that is refused returns the error and never calls back.
      const error = proceed();
      if (error === undefined) beginWait(id, { what: 'a file operation', isOver: () => false });
      return error;
    });
  } else if (type === 'QUERYWRAP') {
    beginWait(id, { what: 'a DNS query', isOver: () => false });
  } else if (type === 'TLSWRAP') {
    const isOver = (): boolean => isClosed(resource) || inside(ownerOf(resource)!)._secureEstablished === true;
    beginWait(resource, { what: 'a TLS handshake', isOver });
  } else if (type === 'HTTP2STREAM') {
    beginWait(resource, { what: 'an HTTP/2 reply', isOver: () => isClosed(resource), holdsClock: hasActiveJob });
  } else if (type !== 'TickObject' && !(type in asyncWrapProviders) && !(resource instanceof AsyncResource)) {
    const wait: Wait = beginWait(id, { what: `a native add-on (${type})`, isOver: () => !hasActiveJob(wait) });
  }
}
