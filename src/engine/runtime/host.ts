/** The real event loop, in Node or a web worker. */
export interface Host {
  /** Resolves after every pending promise callback has run. */
  settle(): Promise<void>;
  /** Call it after {@link settle}. Chromium reports unhandled rejections one task later. */
  awaitRejections(): Promise<void>;
  close(): void;
}

let previousRun: Promise<unknown> = Promise.resolve();

/** Starts `run` once all earlier ones have ended. Unhandled rejections are reported per thread, so runs must not overlap. */
export function runExclusively<T>(run: () => Promise<T>): Promise<T> {
  const result = previousRun.then(run);
  previousRun = result.then(
    () => {},
    () => {},
  );
  return result;
}

const nextImmediate = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

export function openHost(onRejection: (reason: unknown, promise: Promise<unknown>) => void): Host {
  if (typeof globalThis.addEventListener !== 'function') {
    process.on('unhandledRejection', onRejection);
    return {
      settle: nextImmediate,
      awaitRejections: nextImmediate,
      close: () => void process.off('unhandledRejection', onRejection),
    };
  }
  const listener = (event: PromiseRejectionEvent): void => {
    event.preventDefault();
    onRejection(event.reason, event.promise);
  };
  addEventListener('unhandledrejection', listener);
  // Unlike setTimeout, messages have no minimum delay.
  const { port1, port2 } = new MessageChannel();
  let resume: (() => void) | undefined;
  port1.addEventListener('message', () => resume?.());
  port1.start();
  const nextMessage = (): Promise<void> =>
    new Promise((resolve) => {
      resume = resolve;
      port2.postMessage(0);
    });
  return {
    settle: nextMessage,
    awaitRejections: nextMessage,
    close() {
      port1.close();
      removeEventListener('unhandledrejection', listener);
    },
  };
}
