// @ts-check
import { once } from 'node:events';
import { createServer } from 'node:http';
import { listenError, parsePort, PORT_VARIABLE } from './port.mjs';

/** A browser may resolve `localhost` to either address. */
const LOOPBACK = ['127.0.0.1', '::1'];

/**
 * Starts an HTTP server on localhost.
 * @param {string | undefined} requestedPort defaults to 4321; 0 picks a free port
 * @param {import('node:http').RequestListener} [handler]
 * @param {import('./port.mjs').PortSetting} [setting]
 * @returns {Promise<{ port: number, close: () => void }>}
 * @throws {Error} if the port is invalid or unavailable
 */
export async function listen(requestedPort, handler, setting = PORT_VARIABLE) {
  let port = parsePort(requestedPort || '4321', setting);
  /** @type {import('node:http').Server[]} */
  const servers = [];
  const close = () => servers.forEach((server) => server.close());
  for (const host of LOOPBACK) {
    const server = createServer(handler).listen(port, host);
    try {
      await once(server, 'listening');
    } catch (error) {
      const { code } = /** @type {NodeJS.ErrnoException} */ (error);
      const withoutIpv6 = code === 'EADDRNOTAVAIL' || code === 'EAFNOSUPPORT';
      if (withoutIpv6 && servers.length > 0) break;
      close();
      throw listenError(error, port, setting);
    }
    servers.push(server);
    port = /** @type {import('node:net').AddressInfo} */ (server.address()).port;
  }
  return { port, close };
}
