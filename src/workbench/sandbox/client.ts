import workerPath from 'virtual:lab-worker';
import type { ConsoleLine, RunResult, RunSpec } from '#engine/runtime/index.ts';
import { withBase } from '#lib/base-path.ts';
import { keepLabOffline } from './lab-cache.ts';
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
const FRAME_TIMEOUT_MS = 30_000;

let workerScript: string | undefined;

/**
 * Runs a program in a new worker that cannot reach the network, the page or its storage.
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
  const sandbox = new Sandbox();
  try {
    return await sandbox.ask(type, input, options);
  } finally {
    sandbox.close();
  }
}

/** A worker that stays loaded between runs. Runs share global state, so reuse it only for trusted code. */
export class Sandbox {
  readonly #frame = document.createElement('iframe');
  readonly #output = new MessageChannel();
  readonly #failures = new MessageChannel();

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

        const watch = (): void => {
          if (lifetime.signal.aborted) return;
          const recordProgress = startWatchdog(lifetime.signal, fail);
          const validate = createMessageValidator();
          let hasStarted = false;
          listen(this.#output.port1, lifetime.signal, (data) => {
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
          listen(this.#failures.port1, lifetime.signal, (reason) =>
            fail(`The lab’s worker crashed: ${String(reason ?? 'no reason given').slice(0, 1000)}`),
          );
        };
        this.#send({ type, input }, lifetime.signal, onConnect).then(watch).catch(reject);
      });
    } finally {
      lifetime.abort();
    }
  }

  close(): void {
    this.#output.port1.close();
    this.#failures.port1.close();
    // Removing the frame terminates its worker, however busy that is.
    this.#frame.remove();
  }

  async #send(request: object, signal: AbortSignal, onConnect?: () => void): Promise<void> {
    if (this.#frame.isConnected) return this.#output.port1.postMessage(request);
    const [sandbox, script] = await Promise.all([openSandbox(this.#frame), fetchWorkerScript(signal, onConnect)]).catch(
      (cause: unknown) => {
        throw new Error(LOAD_FAILURE, { cause });
      },
    );
    signal.throwIfAborted();
    // An opaque origin cannot be named as the target.
    sandbox.postMessage({ script, spec: request }, '*', [this.#output.port2, this.#failures.port2]);
    void keepLabOffline();
  }
}

function listen(port: MessagePort, signal: AbortSignal, onData: (data: unknown) => void): void {
  port.addEventListener('message', ({ data }) => onData(data), { signal });
  port.start();
}

/** Loads `public/lab-sandbox.html` and resolves with the sandboxed window inside it. */
async function openSandbox(frame: HTMLIFrameElement): Promise<Window> {
  frame.style.display = 'none';
  frame.title = 'Lab sandbox';
  frame.src = withBase('/lab-sandbox.html');
  await new Promise((resolve, reject) => {
    frame.addEventListener('load', resolve);
    // Some browsers fire no event when a frame fails to load.
    setTimeout(reject, FRAME_TIMEOUT_MS);
    document.body.append(frame);
  });
  const sandbox = frame.contentDocument?.querySelector<HTMLIFrameElement>('iframe[sandbox]')?.contentWindow;
  if (!sandbox) throw new Error('The sandbox did not load.');
  return sandbox;
}

/** The sandbox has no network, so the page fetches the script for it. */
async function fetchWorkerScript(signal: AbortSignal, onConnect?: () => void): Promise<string> {
  const response = workerScript === undefined ? await fetch(withBase(workerPath), { signal }) : undefined;
  if (response?.ok === false) throw new Error(`${workerPath}: status ${response.status}`);
  onConnect?.();
  workerScript ??= await response!.text();
  return workerScript;
}
