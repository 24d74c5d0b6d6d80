import { once } from 'node:events';
import { createServer, type AddressInfo, type Server as Listener, type Socket } from 'node:net';
import { encodeCommand, RequestParser, type Client } from '#engine/redis/index.ts';
import { hasFakeTimers } from './clock/fake-timers.ts';
import { serveSocket, type Session } from './simulator.ts';
import type { TestServer } from './test-server.ts';

export const LOOPBACK = '127.0.0.1';
/** A client reports a failed handshake only in its log, so these are answered, and its first real command fails. */
const HOUSEKEEPING = /^(?:hello|auth|select|client|info|quit)$/i;
const FAKE_TIMERS =
  'The URL from listen() cannot be used under fake timers, because the clock would not wait for its socket. ' +
  'Call redis.intercept(url) before connecting, or use redis.connection.';

/** Connects a client whose commands are refused while timers are fake. */
function connectUnderRealTimers(server: TestServer, client: Client): Session {
  const session = server.connect(client);
  const parser = new RequestParser();
  return {
    close: session.close,
    receive(bytes) {
      if (!hasFakeTimers()) return session.receive(bytes);
      for (const words of parser.feed(bytes)) {
        if (HOUSEKEEPING.test(words[0] ?? '')) session.receive(encodeCommand(words));
        else client.send(`-ERR ${FAKE_TIMERS}\r\n`);
      }
    },
  };
}

/** Serves `server` on a loopback port. A `wanted` port of 0 means any. */
export async function openPort(
  server: TestServer,
  wanted: number,
  onSocket: (socket: Socket) => void,
): Promise<{ readonly listener: Listener; readonly port: number }> {
  const listener = createServer((socket) => {
    onSocket(socket);
    serveSocket(socket, { connect: (client) => connectUnderRealTimers(server, client) });
  });
  await once(listener.listen(wanted, LOOPBACK), 'listening');
  return { listener, port: (listener.address() as AddressInfo).port };
}
