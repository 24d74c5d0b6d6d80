import type { Socket } from 'node:net';
import { Scripting } from '#engine/lua/index.ts';
import {
  channelCommands,
  Redis,
  RESP3,
  Server,
  type Client,
  type Connection,
  type ConnectionCommandTable,
  type Host,
} from '#engine/redis/index.ts';

/** What a transport needs of a connection. */
export type Session = Pick<Connection, 'receive' | 'close'>;

interface SimulatorOptions {
  /** Added to the connection commands, or replacing them. */
  readonly commands?: ConnectionCommandTable;
  readonly schedule?: Host['schedule'];
}

/** Work units per script. Far more than in the browser, because no page is waiting. */
const MAX_UNITS = 50_000_000;

/** A test can replace `Date` at any time, so this looks it up on every call. */
const now = (): number => Date.now();

function startTimer(ms: number, callback: () => void): () => void {
  const timer = setTimeout(callback, ms);
  return () => clearTimeout(timer);
}

/** An empty server on the global clock. */
export function createSimulator(
  random: () => number,
  { commands: extra, schedule = startTimer }: SimulatorOptions = {},
): Server {
  const { commands } = new Scripting({ maxUnits: MAX_UNITS });
  const redis = new Redis({ now, random, commands });
  return new Server(redis, { now, schedule }, { commands: { ...channelCommands, ...extra }, protocols: [RESP3] });
}

/** Serves one client until either side disconnects. An error closes only this connection. */
export function serveSocket(socket: Socket, server: { connect(client: Client): Session }): void {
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
