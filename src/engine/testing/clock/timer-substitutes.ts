/** `AbortSignal.timeout` and the waits of `node:timers/promises`, rebuilt on the global timers. */
import { EventEmitter, on } from 'node:events';
import type { TimerOptions } from 'node:timers';

export function createTimeoutSignal(ms: number): AbortSignal {
  const controller = new AbortController();
  setTimeout(() => controller.abort(new DOMException('The operation was aborted due to timeout', 'TimeoutError')), ms);
  return controller.signal;
}

export function sleep(ms: number, value?: unknown, { signal }: TimerOptions = {}): Promise<unknown> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => {
      signal?.removeEventListener('abort', abort);
      resolve(value);
    }, ms);
    function abort(): void {
      clearTimeout(timer);
      const error = new Error('The operation was aborted', { cause: signal?.reason });
      reject(Object.assign(error, { name: 'AbortError', code: 'ABORT_ERR' }));
    }
    if (signal?.aborted) abort();
    else signal?.addEventListener('abort', abort, { once: true });
  });
}

export const wait = (ms: number, options?: TimerOptions): Promise<unknown> => sleep(ms, undefined, options);

export async function* repeat(ms: number, value?: unknown, { signal }: TimerOptions = {}): AsyncGenerator<unknown> {
  const ticks = new EventEmitter();
  const timer = setInterval(() => ticks.emit('tick', value), ms >= 1 ? ms : 1);
  try {
    for await (const [each] of on(ticks, 'tick', { signal })) yield each;
  } finally {
    clearInterval(timer);
  }
}
