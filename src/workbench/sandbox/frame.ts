/** Starts sandboxes. Lessons import this before the reader has asked for the lab, so keep it small. */
import workerPath from 'virtual:lab-worker';
import { withBase } from '#lib/base-path.ts';
import { keepLabOffline } from './lab-cache.ts';

const FRAME_TIMEOUT_MS = 30_000;

let workerScript: string | undefined;

/** A hidden frame with a worker in it. The worker warms up until it receives its first request. */
export class SandboxFrame {
  readonly #element = document.createElement('iframe');
  readonly #lifetime = new AbortController();
  readonly #messages = new MessageChannel();
  readonly #failures = new MessageChannel();

  /** Carries requests to the worker, and its output back. */
  readonly port = this.#messages.port1;
  /** Receives the reason if the worker crashes. */
  readonly failures = this.#failures.port1;
  readonly closed = this.#lifetime.signal;
  /** Rejects if the lab cannot load. */
  readonly loaded = this.#load();

  close(): void {
    this.#lifetime.abort();
    this.port.close();
    this.failures.close();
    // Removing the frame terminates its worker, however busy that is.
    this.#element.remove();
  }

  async #load(): Promise<void> {
    const [sandbox, script] = await Promise.all([openSandbox(this.#element), fetchWorkerScript(this.closed)]);
    // An opaque origin cannot be named as the target.
    sandbox.postMessage({ script }, '*', [this.#messages.port2, this.#failures.port2]);
    void keepLabOffline();
  }
}

/** Frames that have not run anything of the reader's, oldest first. */
const spares = new Set<SandboxFrame>();

/**
 * Starts spare sandboxes until there are `count`, so that the next runs need not wait for one. Never rejects.
 * @param preload called once the lab is known to be reachable, because some browsers remember a failed import
 */
export async function prepareLab(count = 1, preload?: () => Promise<unknown>): Promise<void> {
  try {
    for (let i = 0; i < count; i += 1) {
      const frame = [...spares][i] ?? addSpare();
      // oxlint-disable-next-line no-await-in-loop -- one at a time, so that only the first downloads the script
      await frame.loaded;
      // A run has taken it, and more spares would compete with that run for the CPU.
      if (!spares.has(frame)) break;
    }
    await preload?.();
  } catch {
    // The next run tries again and reports the failure.
  }
}

/** Returns an unused frame, which the caller must close. */
export function takeFrame(): SandboxFrame {
  const [frame = new SandboxFrame()] = spares;
  spares.delete(frame);
  return frame;
}

function addSpare(): SandboxFrame {
  const frame = new SandboxFrame();
  const discard = (): void => {
    if (spares.delete(frame)) frame.close();
  };
  spares.add(frame);
  frame.loaded.catch(discard);
  frame.failures.addEventListener('message', discard);
  frame.failures.start();
  // Leaving the page terminates the worker, even if the browser keeps the page for its Back button.
  addEventListener('pagehide', discard, { signal: frame.closed });
  return frame;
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
async function fetchWorkerScript(signal: AbortSignal): Promise<string> {
  if (workerScript !== undefined) return workerScript;
  const response = await fetch(withBase(workerPath), { signal });
  if (!response.ok) throw new Error(`${workerPath}: status ${response.status}`);
  workerScript = await response.text();
  return workerScript;
}
