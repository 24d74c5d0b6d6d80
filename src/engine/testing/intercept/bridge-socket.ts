/* oxlint-disable no-underscore-dangle -- Node's names */
import type { Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import { TLSSocket } from 'node:tls';

type Done = (error?: Error | null) => void;

/** The parts of a socket that Node does not document. `sockets.test.ts` fails if they change. */
interface Internals {
  /** Makes a closed socket usable again. */
  _undestroy(): void;
  /** Restarts the idle timeout. */
  _unrefTimer(): void;
  /** Starts the TLS handshake. */
  readonly _start?: () => void;
}

/**
 * Connects a socket that the caller has already made to `peer` instead of the network, until it closes.
 * @param listener the last argument of `connect()`
 */
export function bridgeSocket(socket: Socket, peer: Duplex, listener: unknown): Socket {
  const internals = socket as Socket & Internals;
  if (socket.destroyed) internals._undestroy();
  // Node replaces this method when the other side hangs up.
  if (socket.write.name === 'writeAfterFIN') Reflect.deleteProperty(socket, 'write');

  const overrides = {
    _read: (): void => {},
    _write(chunk: Buffer | string, encoding: BufferEncoding, done: Done): void {
      internals._unrefTimer();
      peer.write(chunk, encoding);
      done();
    },
    _writev: undefined,
    _final(done: Done): void {
      peer.end();
      done();
    },
    _destroy(error: Error | null, done: Done): void {
      for (const name of [...Object.keys(overrides), 'pending']) Reflect.deleteProperty(socket, name);
      peer.removeAllListeners('data').off('close', end).destroy();
      socket._destroy(error, done);
    },
  };
  const end = (): void => {
    socket.push(null);
    socket.read(0);
  };
  Object.assign(socket, overrides, { connecting: true });
  Object.defineProperty(socket, 'pending', { configurable: true, get: () => socket.connecting });
  if (typeof listener === 'function' && listener !== internals._start) socket.once('connect', listener as () => void);

  peer.on('data', (chunk) => {
    internals._unrefTimer();
    socket.push(chunk);
  });
  peer.on('error', (error) => socket.destroy(error));
  peer.on('close', end);
  peer.once('connect', () => {
    Object.assign(socket, { connecting: false });
    socket.emit('connect');
    socket.emit('ready');
    if (socket instanceof TLSSocket) skipHandshake(socket);
  });
  return socket;
}

function skipHandshake(socket: TLSSocket): void {
  // This listener would report the end of the connection as a failed handshake.
  for (const listener of socket.listeners('end'))
    if (listener.name === 'onConnectEnd') socket.off('end', listener as () => void);
  Object.assign(socket, { authorized: true, secureConnecting: false });
  socket.emit('secureConnect');
}
