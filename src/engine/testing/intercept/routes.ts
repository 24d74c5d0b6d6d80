/** Replaces the functions with which Redis clients open sockets, and passes other addresses on to the originals. */
import { syncBuiltinESMExports } from 'node:module';
import net from 'node:net';
import type { Duplex } from 'node:stream';
import tls from 'node:tls';
import { formatAddress } from './address.ts';

export interface Route {
  /** Returns a socket that is still connecting. */
  connect(host: string, port: number, isSecure: boolean): Duplex;
  /** Drops the route's connections, because another server has taken its address. */
  disconnect(): void;
}

type Connect = (...args: unknown[]) => unknown;

/** Jest loads this package again for each test file, but `net` only once, so the routes are kept there. */
const ROUTES = Symbol.for('@time-delay-priority/testing routes');
const shared = net as { [ROUTES]?: Map<string, Route> };

/** Reads either `(options)` or `(port, host)`. */
function readTarget([first, second]: unknown[]): { readonly host: string; readonly port: number } {
  const { host, port, path } = (typeof first === 'object' && first ? first : { port: first, host: second }) as Record<
    string,
    unknown
  >;
  return { host: (typeof host === 'string' && host) || 'localhost', port: path ? NaN : Number(port) };
}

function redirect(original: Connect, routes: ReadonlyMap<string, Route>, isSecure: boolean): Connect {
  return (...args) => {
    const { host, port } = readTarget(args);
    const socket = routes.get(formatAddress(host, port))?.connect(host, port, isSecure);
    if (!socket) return original(...args);
    const listener = args.at(-1);
    if (typeof listener === 'function') socket.once(isSecure ? 'secureConnect' : 'connect', listener as () => void);
    return socket;
  };
}

function install(): Map<string, Route> {
  const routes = new Map<string, Route>();
  Object.assign(net, {
    connect: redirect(net.connect as Connect, routes, false),
    createConnection: redirect(net.createConnection as Connect, routes, false),
  });
  Object.assign(tls, { connect: redirect(tls.connect as Connect, routes, true) });
  syncBuiltinESMExports();
  return routes;
}

/** Sends this process's connections to an address along `route`. It is never undone, so none reaches a real server. */
export function setRoute(address: string, route: Route): void {
  const routes = (shared[ROUTES] ??= install());
  const previous = routes.get(address);
  routes.set(address, route);
  if (previous !== route) previous?.disconnect();
}
