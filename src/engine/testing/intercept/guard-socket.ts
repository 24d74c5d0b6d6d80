import { Socket } from 'node:net';

/**
 * Fails a real socket that is about to dial an intercepted address, for example because another host name resolved to
 * it. Such a socket has already waited in real time, so it is refused instead of being redirected.
 */
export function guardSockets(isIntercepted: (host: string, port: number) => boolean): void {
  const { emit } = Socket.prototype;
  // Even a reference to the original connect() method emits this event.
  Socket.prototype.emit = function guardedEmit(this: Socket, ...args: unknown[]): boolean {
    const [event, address, port] = args as [unknown, string, number];
    if (event === 'connectionAttempt' && isIntercepted(address, port)) refuse(this, address, port);
    return Reflect.apply(emit, this, args) as boolean;
  };
}

function refuse(socket: Socket, address: string, port: number): void {
  const message =
    `connect ECONNREFUSED ${address}:${port}. This address is intercepted, but the socket could not be redirected. ` +
    'Call intercept() with the host name that the client uses, before the client is loaded.';
  const error = Object.assign(new Error(message), { code: 'ECONNREFUSED', syscall: 'connect', address, port });
  // Node dials straight after the event, and would crash if the socket had been destroyed. `sockets.test.ts` fails if
  // these undocumented methods change.
  Object.assign(Reflect.get(socket, '_handle'), { connect: () => 0, connect6: () => 0 });
  process.nextTick(() => socket.destroy(error));
}
