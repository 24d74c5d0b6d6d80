/** Watches `node:http` and `fetch`, which know exactly when a reply is complete. */
import type { IncomingMessage } from 'node:http';
import type { Socket } from 'node:net';
import { isServerAsleep, serve } from './local-servers.ts';
import { httpRequestOn } from './node-internals.ts';
import { beginWait, endWait, hasActiveJob, hasWait, type Wait } from './waits.ts';

/** What undici, the library behind `fetch`, publishes. */
interface FetchMessage {
  readonly request: Readonly<Record<'method' | 'origin' | 'path', string>> &
    Readonly<Record<'completed' | 'upgrade', unknown>>;
  readonly socket: Socket;
}

const fetches = new WeakMap<object, { socket?: Socket; hasHeaders?: boolean }>();
const fetchSockets = new WeakSet<Socket>();

/** Leaves out the query, which may hold a secret. */
const describe = (method: string, host: unknown, path: string): string =>
  `an HTTP reply to ${method} ${String(host)}${path.split('?')[0]}`;

function holdsClock(wait: Wait, socket: Socket | undefined, hasHeaders = false): boolean {
  if (!hasHeaders) return !isServerAsleep(socket);
  // Data is left in the socket when nothing is reading the body.
  if (socket?.readableLength) return false;
  // The test itself may keep a stream of events open.
  return hasActiveJob(wait) || wait.beganInAdvance;
}

export const isHttp = (socket: Socket): boolean => fetchSockets.has(socket) || Boolean(httpRequestOn(socket));

/** Call when a client writes to an HTTP socket. */
export function noteHttpWrite(socket: Socket): void {
  const request = httpRequestOn(socket);
  if (!request || hasWait(request)) return;
  beginWait(request, {
    what: describe(request.method, request.getHeader('host'), request.path),
    isOver: () => socket.destroyed || httpRequestOn(socket) !== request || request.res?.complete === true,
    holdsClock: (wait) => holdsClock(wait, socket, Boolean(request.res)),
  });
}

/** Listeners for `node:diagnostics_channel`. */
export const HTTP_CHANNELS = {
  'undici:request:create'({ request }: FetchMessage): void {
    const state: { socket?: Socket; hasHeaders?: boolean } = {};
    fetches.set(request, state);
    beginWait(request, {
      what: describe(request.method, request.origin, request.path),
      // An upgrade never completes, so its socket is watched like any other.
      isOver: () => Boolean(request.completed || (request.upgrade && state.socket)),
      holdsClock: (wait) => holdsClock(wait, state.socket, state.hasHeaders),
    });
  },
  'undici:client:connected': ({ socket }: FetchMessage): void => void fetchSockets.add(socket),
  'undici:client:sendHeaders'({ request, socket }: FetchMessage): void {
    Object.assign(fetches.get(request) ?? {}, { socket });
    if (request.upgrade) fetchSockets.delete(socket);
    else fetchSockets.add(socket);
  },
  'undici:request:headers'({ request }: FetchMessage): void {
    Object.assign(fetches.get(request) ?? {}, { hasHeaders: true });
  },
  'undici:request:error': ({ request }: FetchMessage): void => endWait(request),
  'http.server.request.start'({ request, socket }: { request: IncomingMessage; socket: Socket }): void {
    serve(socket);
    request.once('end', () => serve(socket));
  },
};
