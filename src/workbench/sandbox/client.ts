import type { ConsoleLine, RunResult, RunSpec } from '#engine/runtime/index.ts';
import { takeFrame } from './frame.ts';
import { createMessageValidator, type Tasks } from './messages.ts';
import { startWatchdog } from './watchdog.ts';

export interface SandboxOptions {
  readonly signal?: AbortSignal;
  /** Called once the lab's code is known to be reachable. */
  readonly onConnect?: () => void;
  readonly onLine?: (line: ConsoleLine) => void;
  /** @param at virtual ms since the start of a run, or the step that the queue checker has reached */
  readonly onProgress?: (at: number) => void;
}

export const LOAD_FAILURE =
  'The lab failed to load. It needs a connection the first time. Check yours and try again. If that fails, reload the page.';

/**
 * Runs a program in an unused worker that cannot reach the network, the page or its storage.
 * @throws the signal's reason if it aborts
 * @throws {Error} with a message for the reader if the lab cannot load, the spec is invalid or the watchdog fires
 */
export function runInSandbox(spec: RunSpec, options: SandboxOptions): Promise<RunResult> {
  return askSandbox('result', spec, options);
}

/** Like {@link runInSandbox}, for any of the worker's tasks. */
export async function askSandbox<T extends keyof Tasks>(
  type: T,
  input: Tasks[T]['input'],
  options: SandboxOptions,
): Promise<Tasks[T]['output']> {
  options.signal?.throwIfAborted();
  const sandbox = new Sandbox();
  try {
    return await sandbox.ask(type, input, options);
  } finally {
    sandbox.close();
  }
}

/** A worker that stays loaded between runs. Runs share global state, so reuse it only for trusted code. */
export class Sandbox {
  readonly #frame = takeFrame();

  /** Throws like {@link runInSandbox}, after which the sandbox must be closed. Runs must not overlap. */
  async ask<T extends keyof Tasks>(
    type: T,
    input: Tasks[T]['input'],
    { signal, onConnect, onLine, onProgress }: SandboxOptions = {},
  ): Promise<Tasks[T]['output']> {
    signal?.throwIfAborted();
    const lifetime = new AbortController();
    try {
      return await new Promise<Tasks[T]['output']>((resolve, reject) => {
        const fail = (message: string): void => reject(new Error(message));
        signal?.addEventListener('abort', () => reject(signal.reason), { signal: lifetime.signal });

        const send = (): void => {
          if (lifetime.signal.aborted) return;
          onConnect?.();
          const recordProgress = startWatchdog(lifetime.signal, fail);
          const validate = createMessageValidator();
          let hasStarted = false;
          listen(this.#frame.port, lifetime.signal, (data) => {
            const message = validate(data);
            recordProgress();
            const isStartSignal = !hasStarted && message.type === 'progress';
            hasStarted = true;
            if (isStartSignal) return;
            if (message.type === 'line') onLine?.(message.line);
            else if (message.type === 'progress') onProgress?.(message.at);
            else if (message.type === 'failure') fail(message.message);
            else if (message.type === type) resolve(message.result);
            else fail('The run sent output that the lab did not ask for.');
          });
          listen(this.#frame.failures, lifetime.signal, (reason) =>
            fail(`The lab’s worker crashed: ${String(reason ?? 'no reason given').slice(0, 1000)}`),
          );
          this.#frame.port.postMessage({ type, input });
        };
        this.#frame.loaded.then(send, (cause: unknown) => reject(new Error(LOAD_FAILURE, { cause }))).catch(reject);
      });
    } finally {
      lifetime.abort();
    }
  }

  close(): void {
    this.#frame.close();
  }
}

function listen(port: MessagePort, signal: AbortSignal, onData: (data: unknown) => void): void {
  port.addEventListener('message', ({ data }) => onData(data), { signal });
  port.start();
}
