import EventEmitter from 'events/events.js';
import { abortError } from './abort-error.ts';

interface Options {
  readonly signal?: AbortSignal;
}
type Source = EventEmitter | EventTarget;

/** Returns a function that removes the listener. */
function listen(source: Source, name: string, listener: (...args: unknown[]) => void): () => void {
  if ('on' in source) {
    source.on(name, listener);
    return () => source.off(name, listener);
  }
  source.addEventListener(name, listener);
  return () => source.removeEventListener(name, listener);
}

/** Listens until an error event, an abort or a call of the returned function. */
function subscribe(
  source: Source,
  name: string,
  { signal }: Options,
  onEvent: (args: unknown[]) => void,
  onError: (error: unknown) => void,
): () => void {
  if (signal?.aborted) throw abortError(signal);
  const removers = [listen(source, name, (...args) => onEvent(args))];
  const stop = (): void => removers.forEach((remove) => remove());
  const fail = (error: unknown): void => {
    stop();
    onError(error);
  };
  if (name !== 'error' && 'on' in source) removers.push(listen(source, 'error', fail));
  if (signal) removers.push(listen(signal, 'abort', () => fail(abortError(signal))));
  return stop;
}

function once(source: Source, name: string, options: Options = {}): Promise<unknown[]> {
  return new Promise((resolve, reject) => {
    const onEvent = (args: unknown[]): void => {
      stop();
      resolve(args);
    };
    const stop = subscribe(source, name, options, onEvent, reject);
  });
}

function on(source: Source, name: string, options: Options = {}): AsyncGenerator<unknown[]> {
  const backlog: (() => unknown[] | Promise<never>)[] = [];
  let wake: (() => void) | undefined;
  const push = (next: (typeof backlog)[number]): void => {
    backlog.push(next);
    wake?.();
  };
  const stop = subscribe(
    source,
    name,
    options,
    (args) => push(() => args),
    (error) => push(() => Promise.reject(error)),
  );
  const take = async (): Promise<unknown[]> => {
    if (backlog.length === 0) await new Promise<void>((resolve) => (wake = resolve));
    return backlog.shift()!();
  };
  return (async function* () {
    try {
      for (;;) yield take();
    } finally {
      stop();
    }
  })();
}

/** `node:events`. The browser package lacks `on` and abort signals. */
export const events = Object.assign(EventEmitter, {
  on,
  once,
  setMaxListeners(max: number, ...sources: Source[]): void {
    for (const source of sources) if ('on' in source) source.setMaxListeners(max);
  },
});
