/** A server in this process may wait on a fake timer before it replies. Holding the clock for it would be a deadlock. */
import type { Socket } from 'node:net';
import { followClock } from '../clock/current-clock.ts';
import { listTimers } from '../clock/fake-timers.ts';
import { observeReaction } from './reaction.ts';

/** The id of the fake timer that a request started, by the ports of the client and the server. */
const timers = new Map<string, number>();

const portsOf = (accepted: Socket): string => `${accepted.remotePort} ${accepted.localPort}`;

/** Wraps the delivery of a request to a server. */
export function serve(accepted: Socket, emit: () => unknown = () => {}): unknown {
  const { bytesWritten } = accepted;
  return observeReaction(emit, ({ timer }) => {
    if (timer !== undefined && accepted.localPort && accepted.bytesWritten === bytesWritten)
      timers.set(portsOf(accepted), Number(timer));
  });
}

export function noteReply(accepted: Socket): void {
  timers.delete(portsOf(accepted));
}

export function isServerAsleep(client: Socket | undefined): boolean {
  const timer = client && timers.size > 0 && timers.get(`${client.localPort} ${client.remotePort}`);
  const clock = followClock();
  return Boolean(timer && clock && [...listTimers(clock.fake)].some(({ id }) => id === timer));
}
