/** Watches every socket through its prototype, which includes those that a pool opened earlier. */
import { Socket } from 'node:net';
import { findChildExchange } from './children.ts';
import { Exchange } from './exchange.ts';
import { isHttp, noteHttpWrite } from './http.ts';
import { isServerAsleep, noteReply, serve } from './local-servers.ts';
import { findOnReadKey, isHttp2, isRealSocket, isServerSide, socketUnder } from './node-internals.ts';
import { spy } from './spy.ts';
import { beginWait, endWait, hasActiveJob } from './waits.ts';

const exchanges = new WeakMap<Socket, Exchange>();

function exchangeOn(socket: Socket): Exchange {
  const known = exchanges.get(socket);
  if (known) return known;
  const onRead = findOnReadKey(socket);
  const exchange =
    findChildExchange(socket) ??
    new Exchange({
      get name() {
        const isTcp = !socket.connecting && socket.remotePort;
        return isTcp ? `the socket to ${socket.remoteAddress}:${socket.remotePort}` : 'a socket';
      },
      isClosed: () => socket.destroyed || socket.readableEnded || isHttp(socket) || isHttp2(socket),
      isIgnored: () => !onRead && socket.readableFlowing === null && !socket.writableEnded,
      isAsleep: () => isServerAsleep(socket),
      // These are how `for await` and `once()` listen.
      hasReader: () =>
        socket.listenerCount('readable') > 0 || socket.rawListeners('data').some((each) => 'listener' in each),
    });
  exchanges.set(socket, exchange);
  if (onRead) spy(socket, onRead, (_self, _args, proceed) => exchange.receive(proceed));
  const plain = socketUnder(socket);
  if (plain) exchanges.get(plain)?.cancel();
  return exchange;
}

function write(socket: Socket, _args: unknown[], proceed: () => unknown): unknown {
  if (!isRealSocket(socket)) return proceed();
  if (isServerSide(socket)) noteReply(socket);
  else if (isHttp(socket)) noteHttpWrite(socket);
  else exchangeOn(socket).send();
  return proceed();
}

function push(socket: Socket, [chunk]: unknown[], proceed: () => unknown): unknown {
  if (chunk === null || !isRealSocket(socket) || isHttp(socket)) return proceed();
  return isServerSide(socket) ? serve(socket, proceed) : exchangeOn(socket).receive(proceed);
}

function emit(socket: Socket, [event]: unknown[], proceed: () => unknown): unknown {
  if (event === 'close') endWait(socket);
  if (event !== ('encrypted' in socket ? 'secureConnect' : 'connect') || !isRealSocket(socket)) return proceed();
  return exchangeOn(socket).connect(proceed);
}

/** A client's `end()` often waits for the `close` event, which needs the peer, and then a turn of the event loop. */
function close(socket: Socket, _args: unknown[], proceed: () => unknown): unknown {
  if (isRealSocket(socket) && !isServerSide(socket))
    beginWait(socket, {
      what: 'a socket to close',
      isOver: () => false,
      holdsClock: (wait) =>
        socket.destroyed || (hasActiveJob(wait) && socket.readableLength === 0 && !isServerAsleep(socket)),
    });
  return proceed();
}

/** Returns the functions that stop watching. */
export function watchSockets(): (() => void)[] {
  const spies = { _write: write, _writev: write, _final: close, _destroy: close, push, emit };
  return Object.entries(spies).map(([name, around]) => spy(Socket.prototype, name, around));
}
