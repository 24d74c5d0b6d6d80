/** The real event loop, in Node or a web worker. */
export interface Host {
  /** Resolves after every pending promise callback has run. */
  settle(): Promise<void>;
  close(): void;
}

export function openHost(onRejection: (reason: unknown, promise: Promise<unknown>) => void): Host {
  if (typeof globalThis.addEventListener !== 'function') {
    process.on('unhandledRejection', onRejection);
    return {
      settle: () => new Promise((resolve) => setImmediate(resolve)),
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
  return {
    settle: () =>
      new Promise((resolve) => {
        resume = resolve;
        port2.postMessage(0);
      }),
    close() {
      port1.close();
      removeEventListener('unhandledrejection', listener);
    },
  };
}
