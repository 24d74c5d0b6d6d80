import type { Socket } from 'node:net';

const guarded = new WeakSet<Socket>();

/**
 * Fails a real socket that is about to dial an intercepted address, for example because another host name resolved to
 * it. Such a socket has already waited in real time, so it is refused instead of being redirected.
 */
export function guardSocket(socket: Socket, isIntercepted: (host: string, port: number) => boolean): void {
  if (guarded.has(socket)) return;
  guarded.add(socket);
  socket.on('connectionAttempt', (address, port) => {
    if (!isIntercepted(address, port)) return;
    const message =
      `connect ECONNREFUSED ${address}:${port}. This address is intercepted, but the socket could not be redirected. ` +
      'Call intercept() with the host name that the client uses, before the client is loaded.';
    const error = Object.assign(new Error(message), { code: 'ECONNREFUSED', syscall: 'connect', address, port });
    // Node dials straight after this event, and would crash if the socket had been destroyed. `sockets.test.ts` fails if
    // these undocumented methods change.
    Object.assign(Reflect.get(socket, '_handle'), { connect: () => 0, connect6: () => 0 });
    process.nextTick(() => socket.destroy(error));
  });
}
