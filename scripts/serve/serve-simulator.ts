import { once } from 'node:events';
import { createServer, type AddressInfo, type Socket } from 'node:net';
import { Scripting } from '#engine/lua/index.ts';
import { channelCommands, Redis, RESP3, Server } from '#engine/redis/index.ts';
import { endWithNpm } from '../cli.mjs';
import { listenError, parsePort, PORT_FLAG } from './port.mjs';

const HOST = '127.0.0.1';
/** Work units per script. Far more than in the browser, because no page is waiting. */
const MAX_UNITS = 50_000_000;

/** Serves one client until either side disconnects. An error closes only this connection. */
function handleConnection(socket: Socket, server: Server): void {
  const connection = server.connect({
    address: `${socket.remoteAddress}:${socket.remotePort}`,
    send: (bytes) => socket.write(bytes, 'latin1'),
    hangUp: () => socket.end(),
  });
  socket.setEncoding('latin1').setNoDelay(true);
  socket.on('data', (bytes) => {
    socket.cork();
    try {
      connection.receive(String(bytes));
    } catch (error) {
      console.error(error);
      socket.destroy();
    }
    socket.uncork();
  });
  socket.on('close', () => connection.close());
  // An abrupt disconnect emits an error, which would otherwise crash the server.
  socket.on('error', () => socket.destroy());
}

function schedule(ms: number, callback: () => void): () => void {
  const timer = setTimeout(callback, ms);
  return () => clearTimeout(timer);
}

/**
 * Serves an empty simulator over the Redis protocol on 127.0.0.1, and prints its address.
 * @throws {Error} if the port is invalid or unavailable
 */
export async function serveSimulator(requestedPort = '6379'): Promise<void> {
  const port = parsePort(requestedPort, PORT_FLAG);
  endWithNpm();
  const { commands } = new Scripting({ maxUnits: MAX_UNITS });
  const redis = new Redis({ now: Date.now, random: Math.random, commands });
  const server = new Server(redis, { now: Date.now, schedule }, { commands: channelCommands, protocols: [RESP3] });
  const listener = createServer((socket) => handleConnection(socket, server));
  try {
    await once(listener.listen(port, HOST), 'listening');
  } catch (error) {
    throw listenError(error, port, PORT_FLAG);
  }
  console.log(`ready ${HOST}:${(listener.address() as AddressInfo).port}`);
}
