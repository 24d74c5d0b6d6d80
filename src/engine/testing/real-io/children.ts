/** Watches child processes and worker threads. Each is awaited until it exits, or until its output settles a promise. */
import type { ChildProcess } from 'node:child_process';
import type { Socket } from 'node:net';
import { Worker } from 'node:worker_threads';
import { Exchange } from './exchange.ts';
import { findChildren } from './node-internals.ts';
import { spy } from './spy.ts';
import { beginWait, hasActiveJob } from './waits.ts';

const exchanges = new WeakMap<object, Exchange>();

const describe = (child: ChildProcess): string => `the child process ${child.spawnfile}`;

function send(peer: object, _args: unknown[], proceed: () => unknown): unknown {
  exchanges.get(peer)?.send();
  return proceed();
}

function emit(peer: object, [event]: unknown[], proceed: () => unknown): unknown {
  const exchange = (event === 'message' || (event === 'exit' && !(peer as ChildProcess).killed)) && exchanges.get(peer);
  return exchange ? exchange.receive(proceed) : proceed();
}

function watchChild(child: ChildProcess): Exchange {
  const known = exchanges.get(child);
  if (known) return known;
  const exchange = new Exchange({
    name: describe(child),
    isClosed: () => hasExited(child),
    isIgnored: () =>
      ['exit', 'close', 'message'].every((event) => child.listenerCount(event) === 0) &&
      [child.stdout, child.stderr].every((pipe) => !pipe || pipe.readableFlowing === null),
    hasReader: () => Boolean(child.stdout?.listenerCount('readable')),
  });
  for (const key of [child, ...(child.stdio ?? [])]) if (key) exchanges.set(key, exchange);
  if (child.connected) spy(child, 'send', send);
  spy(child, 'emit', emit);
  return exchange;
}

const hasExited = (child: ChildProcess): boolean => child.exitCode !== null || child.signalCode !== null;

function watchThread(thread: Worker): Exchange {
  const exchange =
    exchanges.get(thread) ?? new Exchange({ name: 'a worker thread', isClosed: () => thread.threadId === -1 });
  exchanges.set(thread, exchange);
  return exchange;
}

/** A child's standard streams share one exchange, because it reads from one and replies on another. */
export const findChildExchange = (pipe: Socket): Exchange | undefined => exchanges.get(pipe);

/** Listeners for `node:diagnostics_channel`. */
export const CHILD_CHANNELS = {
  child_process({ process: child }: { process: ChildProcess }): void {
    // The message is published before the child has been spawned.
    const undo = spy(child, 'spawn', (_self, _args, proceed) => {
      undo();
      const result = proceed();
      const exchange = watchChild(child);
      exchange.start();
      spy(child, 'unref', (_child, _none, unref) => (exchange.cancel(), unref()));
      let isClosed = false;
      // A listener would look like the application's.
      spy(child, 'emit', (_child, [event], deliver) => {
        isClosed ||= event === 'close';
        return deliver();
      });
      beginWait(child, {
        what: describe(child),
        isOver: () => isClosed,
        // Output can still be on its way after the exit.
        holdsClock: (wait) => (hasExited(child) || child.killed) && (hasActiveJob(wait) || wait.beganInAdvance),
      });
      return result;
    });
  },
  worker_threads: ({ worker }: { worker: Worker }): void => watchThread(worker).start(),
};

/** Returns the functions that stop watching. */
export function watchChildren(): (() => void)[] {
  for (const child of findChildren()) watchChild(child);
  return [
    spy(Worker.prototype, 'emit', emit),
    spy(Worker.prototype, 'terminate', send),
    spy(Worker.prototype, 'postMessage', (thread, _args, proceed) => {
      watchThread(thread).send();
      return proceed();
    }),
  ];
}
