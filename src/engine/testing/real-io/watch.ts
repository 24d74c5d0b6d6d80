/** Turns the watching of real I/O on and off. */
import { createHook } from 'node:async_hooks';
import channels from 'node:diagnostics_channel';
import { CHILD_CHANNELS, watchChildren } from './children.ts';
import { HTTP_CHANNELS } from './http.ts';
import { watchIterators } from './iterators.ts';
import { watchResource } from './node-internals.ts';
import { notePromise, noteSettled } from './reaction.ts';
import { watchImmediate, watchTimeout } from './real-timers.ts';
import { watchSockets } from './sockets.ts';
import { clearWaits, endWait } from './waits.ts';

/** Jest loads this package again for each test file. Each copy stops the last, whose servers may never be closed. */
const STOP = Symbol.for('@time-delay-priority/testing stop watching');
const shared = channels as { [STOP]?: () => void };

const hook = createHook({
  init(id, type, _trigger, resource) {
    if (type === 'PROMISE') notePromise(id);
    else if (type === 'Timeout') watchTimeout(id, resource as NodeJS.Timeout);
    else if (type === 'Immediate') watchImmediate(resource);
    else watchResource(id, type, resource);
  },
  before: endWait,
  promiseResolve: noteSettled,
});
let cleanUps: (() => void)[] = [];
const users = new Set<object>();

/** Says whether a server is open. I/O is only watched while one is. */
export function setRealIoUser(server: object, isOpen: boolean): void {
  if (isOpen) users.add(server);
  else users.delete(server);
  if (users.size > 0) watchRealIo();
  else stopWatchingRealIo();
}

/** Takes over from any other copy of this package. */
export function watchRealIo(): void {
  if (cleanUps.length > 0 || users.size === 0) return;
  shared[STOP]?.();
  shared[STOP] = stopWatchingRealIo;
  hook.enable();
  cleanUps = [() => hook.disable(), clearWaits, ...watchSockets(), ...watchIterators(), ...watchChildren()];
  for (const [name, listener] of Object.entries({ ...HTTP_CHANNELS, ...CHILD_CHANNELS })) {
    channels.subscribe(name, listener as channels.ChannelListener);
    cleanUps.push(() => channels.unsubscribe(name, listener as channels.ChannelListener));
  }
}

function stopWatchingRealIo(): void {
  for (const cleanUp of cleanUps.splice(0)) cleanUp();
}
